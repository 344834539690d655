// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/distribution.h"

#include "core/lists.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

QString asLiteral(const QString &place)
{
    return place;
}

/// Escapes it as a literal pattern; wildcards in names are kept.
QString asPattern(const QString &place)
{
    QString result;
    for (const QChar letter : place) {
        if (letter == QLatin1Char('*')) {
            result += QLatin1String("[^/ ]*");
            continue;
        }
        if (QStringLiteral("\\^$.|?+()[]{}").contains(letter)) {
            result += QLatin1Char('\\');
        }
        result += letter;
    }
    return result;
}

QString replaced(const QString &text, const QMap<QString, QString> &places,
                 QString (*form)(const QString &place))
{
    QString result;
    qsizetype done = 0;
    for (qsizetype open = text.indexOf(QLatin1Char('{')); open >= 0;
         open = text.indexOf(QLatin1Char('{'), open + 1)) {
        const qsizetype close = text.indexOf(QLatin1Char('}'), open);
        const auto place = close < 0 ? places.cend() : places.constFind(text.mid(open + 1, close - open - 1));
        if (place != places.cend()) {
            result += QStringView(text).mid(done, open - done);
            result += form(*place);
            done = close + 1;
        }
    }
    return done == 0 ? text : result + text.mid(done);
}

} // namespace

bool Distribution::runsAsSingleService() const
{
    return places.value(QStringLiteral("unit.kubelet"), QStringLiteral("kubelet"))
        != QLatin1String("kubelet");
}

QString Distribution::sharedService(const QString &part) const
{
    const QString unit = places.value(QStringLiteral("unit.kubelet"));
    return places.value(QLatin1String("runs.") + part) == unit + QLatin1String(".service") ? unit : QString();
}

Distribution Distribution::movedTo(const QString &directory) const
{
    // It comes from a node, and paths go into commands unquoted.
    static const QRegularExpression plain(QStringLiteral("^(?:/[A-Za-z0-9_][A-Za-z0-9._-]*)+\\z"));
    const QString data = places.value(QStringLiteral("path.data"));
    Distribution result = *this;
    if (data.isEmpty() || !plain.match(directory).hasMatch()) {
        return result;
    }
    for (QString &place : result.places) {
        if ((place + u'/').startsWith(data + u'/')) {
            place = directory + place.mid(data.size());
        }
    }
    return result;
}

QString overridden(QString command, const QVector<CommandOverride> &overrides)
{
    for (const CommandOverride &each : overrides) {
        command.replace(QRegularExpression(each.usual), each.here);
    }
    return command;
}

QString Distribution::adaptedCommand(const QString &command) const
{
    return overridden(command, commands);
}

QString Distribution::filled(const QString &text) const
{
    return replaced(text, places, asLiteral);
}

QString Distribution::expandedPattern(const QString &text) const
{
    return replaced(text, places, asPattern);
}

const Distribution *distributionOf(const QString &id, const QVector<Distribution> &all)
{
    const Distribution *usual = nullptr;
    for (const Distribution &each : all) {
        if (each.id == id) {
            return &each;
        }
        usual = each.marks.isEmpty() ? &each : usual;
    }
    return usual;
}

QString expandedFor(const QString &id, const QString &text, const QVector<Distribution> &all)
{
    const Distribution *found = distributionOf(id, all);
    return found ? found->filled(text) : text;
}

const Distribution *distributionIn(QByteArrayView text, const QVector<Distribution> &all)
{
    return findIf(all, [text](const Distribution &each) {
        return std::any_of(each.words.cbegin(), each.words.cend(),
                           [text](const QString &word) { return text.contains(word.toUtf8()); });
    });
}

} // namespace gordian
