// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/namepositions.h"

#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

namespace gordian {

namespace {

struct PositionRule {
    NamePosition position;
    QRegularExpression pattern;
};

QVector<PositionRule> loadPositionRules()
{
    const QStringList kinds =
        QStringLiteral("node login hosts account id nodefield").split(u' '); // as NamePosition
    QFile file(QStringLiteral(":/anonymize/namepositions.txt"));
    if (!file.open(QIODevice::ReadOnly)) {
        qFatal("namepositions.txt is not embedded");
    }
    QMap<QString, QString> macros;
    QVector<PositionRule> rules;
    for (const QString &line : QString::fromLatin1(file.readAll()).split(u'\n')) {
        const QString kind = line.section(u' ', 0, 0);
        QString pattern = line.section(u' ', 1).trimmed();
        for (auto macro = macros.cbegin(); macro != macros.cend(); ++macro) {
            pattern.replace(macro.key(), macro.value());
        }
        if (kind.startsWith(u'{')) {
            macros.insert(kind, pattern);
        } else if (kinds.contains(kind)) {
            rules.append(
                {NamePosition(kinds.indexOf(kind)), QRegularExpression(QLatin1String("(?im)") + pattern)});
            Q_ASSERT_X(rules.constLast().pattern.isValid(), "namepositions.txt", qPrintable(line));
        }
    }
    return rules;
}

} // namespace

void findNames(const QString &text, const std::function<void(NamePosition, const QString &)> &found)
{
    static const QVector<PositionRule> rules = loadPositionRules();
    for (const PositionRule &rule : rules) {
        QSet<QString> seen{QString()};
        for (const QRegularExpressionMatch &match : rule.pattern.globalMatch(text)) {
            for (QString name : match.capturedTexts().mid(1)) {
                while (name.endsWith(u'.')) { // the end of a sentence, or the DNS root
                    name.chop(1);
                }
                if (!seen.contains(name)) {
                    seen.insert(name);
                    found(rule.position, QString::fromUtf8(name.toLatin1()));
                }
            }
        }
    }
}

} // namespace gordian
