// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packdocument.h"

#include <QMap>
#include <QSet>

namespace gordian {

namespace {

constexpr qsizetype kMaxPackSize = 4 * 1024 * 1024;
constexpr int kMaxNestingDepth = 64;

/// Parser callback: nlohmann silently keeps the last of two duplicate keys, which could hide half a pack.
class Watcher {
public:
    bool operator()(int depth, nlohmann::json::parse_event_t event, nlohmann::json &parsed)
    {
        if (event == nlohmann::json::parse_event_t::object_start) {
            m_keys.append(QSet<QString>());
        } else if (event == nlohmann::json::parse_event_t::object_end && !m_keys.isEmpty()) {
            m_keys.removeLast();
        } else if (event == nlohmann::json::parse_event_t::key && !m_keys.isEmpty()) {
            const QString key = QString::fromStdString(parsed.get<std::string>());
            if (m_keys.last().contains(key)) {
                twice.append(key);
            }
            m_keys.last().insert(key);
        }
        deepest = std::max(deepest, depth);
        return true;
    }

    QStringList twice;
    int deepest = 0;

private:
    QVector<QSet<QString>> m_keys;
};

} // namespace

std::optional<nlohmann::json> parsePackDocument(const QByteArray &bytes, const Place &place,
                                                Problems &problems)
{
    if (bytes.size() > kMaxPackSize) {
        problems.error(place, QStringLiteral("larger than 4 MiB"));
        return std::nullopt;
    }
    Watcher watcher;
    try {
        auto document = nlohmann::json::parse(bytes.cbegin(), bytes.cend(), std::ref(watcher));
        for (const QString &key : std::as_const(watcher.twice)) {
            problems.error(place, QStringLiteral("duplicate key \"%1\" in the same object").arg(key));
        }
        if (watcher.deepest > kMaxNestingDepth) {
            problems.error(place, QStringLiteral("nested deeper than %1").arg(kMaxNestingDepth));
            return std::nullopt;
        }
        return document;
    } catch (const nlohmann::json::exception &mistake) {
        problems.error(place, QStringLiteral("not JSON: %1").arg(QString::fromUtf8(mistake.what())));
        return std::nullopt;
    }
}

TimelineUse timelineUse(const Cursor &at, const QString &key, const QString &type)
{
    static const QMap<QString, TimelineUse> words{
        {QStringLiteral("none"), TimelineUse::None},
        {QStringLiteral("started"), TimelineUse::Started},
        {QStringLiteral("finished"), TimelineUse::Finished},
        {QStringLiteral("killed"), TimelineUse::Killed},
        {QStringLiteral("changed"), TimelineUse::Changed},
        {QStringLiteral("expires"), TimelineUse::Expires},
        {QStringLiteral("booted"), TimelineUse::Booted},
    };
    const bool timePoint = type == QLatin1String("moment");
    if (at.has("timeline")) {
        if (!timePoint) {
            at.child("timeline").error(QStringLiteral("only a fact of type \"moment\" goes on the timeline"));
        }
        return words.value(at.oneOf("timeline", words.keys(), QStringLiteral("none")));
    }
    QString last = key.mid(key.lastIndexOf(QLatin1Char('.')) + 1);
    if (last == QLatin1String("created")) {
        last = QStringLiteral("started");
    }
    return timePoint ? words.value(last, TimelineUse::None) : TimelineUse::None;
}

} // namespace gordian
