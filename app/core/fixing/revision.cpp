// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/fixing/revision.h"

#include "core/fixing/templates.h"

#include <QCryptographicHash>
#include <QFile>

// Qt requires this to be outside any namespace.
static void initTestedFixes()
{
    Q_INIT_RESOURCE(tested_fixes);
}

namespace gordian {

QString revisionOf(const Fix &fix)
{
    constexpr int kDigits = 10;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    const auto add = [&](const QString &text) { hash.addData(text.toUtf8().append('\0')); };
    for (Action action : fix.actions) {
        add(action.verb + QString::number(int(action.kind)));
        rewriteTemplates(action, add);
    }
    add(fix.verification.command);
    return fix.id + u'@' + QLatin1String(hash.result().toHex().left(kDigits));
}

bool isUntested(const Fix &fix)
{
    static const QStringList tested = [] {
        initTestedFixes();
        QFile file(QStringLiteral(":/gordian/tested-fixes.txt"));
        return QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).split(u'\n');
    }();
    return !std::ranges::all_of(fix.revisions, [&](const QString &each) { return tested.contains(each); });
}

} // namespace gordian
