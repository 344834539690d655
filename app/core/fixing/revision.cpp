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

namespace {

QString withDigest(const QString &id, const QStringList &texts)
{
    constexpr int kDigits = 10;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &text : texts) {
        hash.addData(text.toUtf8().append('\0'));
    }
    return id + u'@' + QLatin1String(hash.result().toHex().left(kDigits));
}

} // namespace

QString revisionOf(const Fix &fix)
{
    QStringList texts;
    for (Action action : fix.actions) {
        texts << action.verb + QString::number(int(action.kind));
        rewriteTemplates(action, [&](const QString &text) { texts << text; });
    }
    return withDigest(fix.id, texts << fix.verification.command);
}

QString revisionOf(const QString &cause, const QVector<Change> &changes)
{
    QStringList texts;
    for (const Change &each : changes) {
        texts << nameOf(each.operation) << each.object.name << each.object.in << each.value;
    }
    return withDigest(cause, texts);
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
