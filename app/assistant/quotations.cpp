// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/quotations.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

QStringList quotationsIn(const QString &answer)
{
    static const QRegularExpression form(
        uR"re((?m)^[ \t*\d.)-]*>[ \t]*(?|`(.+)`|"([^"\n]+)"|(.+?))[ \t]*$|```[^`]*```|`[^`\n]*`|["\x{201c}\x{ab}]([^"\x{201d}\x{bb}\n]*)["\x{201d}\x{bb}])re"_s);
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
