// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/currentstate.h"

#include <QHash>
#include <QRegularExpression>

namespace gordian {

namespace {

constexpr qsizetype kMaxCommandLength = 300;

/// Null if the line has no shell prompt.
QString commandIn(const QByteArray &line)
{
    static const QRegularExpression prompt(QStringLiteral(R"(^(?:\[[^\]]+\][$#]|\S+@\S+[$#]|\$) (.*))"));
    return line.contains("$ ") || line.contains("# ") ? prompt.match(QString::fromUtf8(line)).captured(1)
                                                      : QString();
}

bool printsFileCopy(const QString &command)
{
    static const QRegularExpression form(QStringLiteral(
        R"(config default(?: *\| *grep[^;>]*)?$|\b(?:cat|grep) [^;|>]*\.(?:bak|backup|before|old|orig)\b)"));
    return command.contains(form);
}

bool introducesExample(const QByteArray &sentence)
{
    static const QRegularExpression form(QStringLiteral(
        R"((?i)\b(?:blog|guide|docs?|documentation|tutorial|article|answer|someone) (?:say|said|show|suggest|recommend)|should (?:look|be)|used to (?:be|have))"));
    return QString::fromUtf8(sentence).contains(form);
}

} // namespace

QVector<bool> showsCurrentState(const QByteArrayList &lines, bool (*isLog)(const QByteArray &))
{
    static const QRegularExpression systemctl(
        QStringLiteral(R"(systemctl (?:(status)|start|restart|enable --now) ([\w-]+))"));
    QVector<bool> current;
    QHash<QString, QVector<qsizetype>> statusLines; // by unit
    QString unit; // whose status is being printed
    bool isCurrent = true;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const QByteArray line = lines.at(i).left(kMaxCommandLength).trimmed();
        if (const QString command = commandIn(line); !command.isNull()) {
            const auto action = systemctl.match(command);
            unit = action.hasCaptured(1) ? action.captured(2) : QString();
            const bool hasStarted =
                unit.isEmpty() && !commandIn(lines.value(i + 1)).isNull(); // it printed no error
            for (const qsizetype outdated :
                 hasStarted ? statusLines.take(action.captured(2)) : QVector<qsizetype>()) {
                current[outdated] = false;
            }
            isCurrent = !printsFileCopy(command);
        } else if (line.endsWith(':') && line.count(' ') > 1 && !line.startsWith('#')) {
            isCurrent = !introducesExample(line);
        } else if (!unit.isEmpty() && !isLog(line)) {
            statusLines[unit].append(i);
        }
        isCurrent = isCurrent || isLog(line);
        current.append(isCurrent);
    }
    return current;
}

} // namespace gordian
