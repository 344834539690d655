// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/opinion/quotations.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

const QString kBlockQuotation = uR"re((?m)^[ \t*\d.)-]*>[ \t]*(?|`(.+)`|"([^"\n]+)"|(.+?))[ \t]*$)re"_s;

} // namespace

QString blockQuotation(const QString &line)
{
    static const QRegularExpression form(kBlockQuotation);
    return form.match(line).captured(1).simplified();
}

QStringList quotationsIn(const QString &answer)
{
    static const QRegularExpression form(
        kBlockQuotation
        + uR"re(|```[^`]*```|`[^`\n]*`|["\x{201c}\x{ab}]([^"\x{201d}\x{bb}\n]*)["\x{201d}\x{bb}])re"_s);
    QStringList found;
    for (const auto &match : form.globalMatch(answer)) {
        found << match.captured(match.captured(2).count(u' ') >= 2 ? 2 : 1).simplified();
    }
    found.removeAll(QString());
    found.removeDuplicates();
    return found;
}

bool isQuotedFrom(const QString &quotation, const QString &evidence)
{
    static const QRegularExpression outerEllipsis(u"^([.]{3}|…)|([.]{3}|…)$"_s);
    const QString text = QString(quotation).remove(outerEllipsis).simplified();
    return !text.isEmpty() && evidence.contains(text);
}

} // namespace gordian
