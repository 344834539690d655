// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/damagedcluster.h"

#include "casefile/recordjson.h"
#include "core/utc.h"
#include "session/clusters/clusterstore.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace gordian {

namespace {

// The file is compact JSON with sorted keys, and quotes within its strings are escaped. Each part therefore
// begins with bytes that occur nowhere else.
constexpr QByteArrayView kCheckStart = R"({"changeCount":)";
constexpr QByteArrayView kLastKnownKey = R"("lastKnown":)";
constexpr QByteArrayView kMarksKey = R"("marks":)";

QRegularExpressionMatch findName(const QByteArray &file)
{
    static const QRegularExpression name(QStringLiteral(R"re("name":"([^"\\\0]+)","nodes":\[)re"));
    return name.match(QString::fromLatin1(file)); // so that its positions are those of bytes
}

/// The value at the beginning of `text`, whatever follows; null if it is damaged.
Json leadingValue(QByteArrayView text)
{
    int depth = 0;
    bool isInString = false;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char each = text.at(at);
        at += isInString && each == '\\' ? 1 : 0;
        isInString ^= each == '"';
        depth += isInString ? 0 : int(each == '{' || each == '[') - int(each == '}' || each == ']');
        if (depth == 0) {
            return parseJson(text.first(std::min(at + 1, text.size())).toByteArray()).value_or(Json());
        }
    }
    return {};
}

Json valueAfter(const QByteArray &file, QByteArrayView key)
{
    const qsizetype at = file.indexOf(key);
    return at < 0 ? Json() : leadingValue(QByteArrayView(file).sliced(at + key.size()));
}

/// An entry whose beginning is lost shows itself as a gap before the next one.
Json intactHistory(const QByteArray &file)
{
    constexpr QByteArrayView kHistoryKey = R"("history":[)";
    Json history = Json::array();
    qsizetype expected = file.indexOf(kHistoryKey) + kHistoryKey.size();
    for (qsizetype at = file.indexOf(kCheckStart), next = 0; at >= 0; at = next) {
        next = file.indexOf(kCheckStart, at + 1);
        const Json entry =
            leadingValue(QByteArrayView(file).sliced(at, (next < 0 ? file.size() : next) - at));
        if (!entry.is_null() && at != expected) {
            history.push_back(Json());
        }
        if (!entry.is_null()) {
            history.push_back(entry);
            expected = at + compactJson(entry).size() + 1;
        }
    }
    if (file.mid(expected - 1, 1) != "]" && file.mid(expected, 1) != "]") {
        history.push_back(Json());
    }
    return history;
}

/// Fields that only `stored` has are from a later version.
bool agreesWith(const Json &stored, const Json &read)
{
    if (read.is_array()) {
        return stored.is_array() && std::ranges::equal(jsonItems(stored), jsonItems(read), agreesWith);
    }
    if (!read.is_object()) {
        return stored == read;
    }
    return stored.is_object() && std::ranges::all_of(jsonMembers(read), [&](const auto &member) {
               return agreesWith(valueAt(stored, member.first), member.second);
           });
}

bool isIntact(const Json &stored, const ClusterCheck &check)
{
    const auto isHealth = [](Health health) {
        return health >= Health::Healthy && health <= Health::Unknown;
    };
    // The reader replaces a mistyped value with a default, and the default of a health is "healthy".
    return check.snapshot.time.isValid() && isHealth(check.health)
        && std::ranges::all_of(check.snapshot.nodes, isHealth, &NodeSnapshot::health)
        && agreesWith(stored, JsonOf<ClusterCheck>::write(check));
}

} // namespace

Json intactPartsOfCluster(const QByteArray &file)
{
    const auto name = findName(file);
    const QByteArray rest = file.mid(name.hasMatch() ? name.capturedStart() : file.size());
    const auto word = [&](const char *pattern) {
        return QRegularExpression(QLatin1String(pattern)).match(QString::fromLatin1(rest)).captured(1);
    };
    Json parts{{"name", nameInClusterFile(file)},
               {"nodes", valueAfter(rest, R"("nodes":)")},
               {"privileges", word(R"re("privileges":"([a-z-]+)")re")},
               {"schedule", valueAfter(rest, R"("schedule":)")}};
    if (const QString minutes = word(R"("minutes":(\d{1,6}),)");
        parts["schedule"].is_null() && !minutes.isEmpty()) {
        parts["schedule"] = {{"minutes", minutes.toInt()}, {"webhook", rest.contains(R"("webhook":true)")}};
    }
    // A file of a later format is not to be read, even in part.
    parts["format"] = valueAt(parseJsonObject(file.left(file.indexOf(',')) + '}').value_or(Json()), "format");
    parts["history"] = intactHistory(file);
    parts["lastKnown"] = valueAfter(file, kLastKnownKey);
    parts["marks"] = valueAfter(file, kMarksKey);
    return parts;
}

bool isIntactSchedule(const Json &stored, const CheckSchedule &read)
{
    return agreesWith(stored, JsonOf<CheckSchedule>::write(read));
}

QString nameInClusterFile(const QByteArray &file)
{
    const auto json = parseJsonObject(file);
    return json ? textAt(*json, "name") : QString::fromUtf8(findName(file).captured(1).toLatin1());
}

ClusterHistory historyFromJson(const Json &json)
{
    ClusterHistory history;
    QDateTime older = QDateTime::fromSecsSinceEpoch(0, kUtc);
    const Json::array_t entries = json.is_array() ? jsonItems(json) : Json::array_t(json.is_null() ? 0 : 1);
    for (const Json &entry : std::views::reverse(entries)) {
        ClusterCheck check = JsonOf<ClusterCheck>::read(entry);
        if (!isIntact(entry, check)) {
            check = damagedCheck(check.snapshot.time.isValid() ? check.snapshot.time : older.addMSecs(1));
            history.isDamaged = true;
        }
        older = check.snapshot.time;
        history.checks.prepend(check);
    }
    return history;
}

} // namespace gordian
