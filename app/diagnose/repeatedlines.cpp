// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/repeatedlines.h"

#include "core/text/shellquote.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

std::optional<Action> withRepeatedLines(Action action, const FactStore &facts, const QString &node)
{
    static const QRegularExpression placeholder(uR"(\{lines\.([\w.-]+)\})"_s);
    static const QRegularExpression unsafe(uR"([^ -~]|\{\S|\A[./]|\.\./)"_s);
    for (QString *shell : {&action.check, &action.command, &action.undo}) {
        QStringList lines;
        for (const QString &line : shell->split(u'\n')) {
            const QRegularExpressionMatch found = placeholder.match(line);
            if (!found.hasMatch()) {
                lines.append(line);
                continue;
            }
            for (const Fact *fact : facts.facts(node, found.captured(1))) {
                const auto *words = std::get_if<QStringList>(&fact->value);
                if (!words || !words->filter(unsafe).isEmpty()) {
                    return std::nullopt;
                }
                lines.append(QString(line).replace(found.captured(), shellLine(*words)));
            }
        }
        *shell = lines.join(u'\n');
    }
    return action;
}

} // namespace gordian
