// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "etcd/etcdstatusparser.h"

#include "core/json.h"
#include "sdk/lines.h"

#include <QRegularExpression>
#include <QSet>

#include <cstdint>
#include <utility>

namespace gordian {
namespace {

/// Member IDs use all 64 bits.
bool hasLeader(const Json &status)
{
    const Json &leader = valueAt(status, "leader");
    return leader.is_number() && leader != 0;
}

QStringList trimmedTextsAt(const Json &object, const char *key)
{
    QStringList all;
    for (const Json &entry : itemsAt(object, key)) {
        if (entry.is_string()) {
            all.append(jsonText(entry).trimmed());
        }
    }
    return all;
}

/// Totals for the whole output; several sections describe the same members.
struct Sum {
    int members = 0;
    int voters = 0;
    int alive = 0;
    int votes = 0; ///< alive, without learners
    SourceRef membersAt;
    SourceRef clusterAt;
    QStringList learners;
    QStringList versions; ///< of responding members, deduplicated
    QSet<qint64> leaders; ///< as seen by responding members
    qint64 newest = 0; ///< raft index
    qint64 oldest = -1;
};

void compareMember(const Json &answer, Sum &sum)
{
    const Json &status = valueAt(answer, "Status");
    sum.votes += isTrueAt(status, "isLearner") ? 0 : 1;
    const QString version = textAt(status, "version");
    if (!version.isEmpty() && !sum.versions.contains(version)) {
        sum.versions.append(version);
    }
    const Json &leader = valueAt(status, "leader");
    if (leader.is_number_unsigned()) {
        sum.leaders.insert(static_cast<qint64>(leader.get<std::uint64_t>()));
    }
    const qint64 index = integerAt<qint64>(status, "raftIndex");
    sum.newest = qMax(sum.newest, index);
    sum.oldest = sum.oldest < 0 ? index : qMin(sum.oldest, index);
}

/// Facts derived by comparing members.
void addComparison(const Sum &sum, FactSink &sink)
{
    const auto put = [&](const char *key, FactValue value) {
        sink.add(factAt(sum.clusterAt, QLatin1String(key), std::move(value)));
    };
    put("etcd.member-versions", sum.versions);
    put("etcd.version-count", static_cast<qint64>(sum.versions.size()));
    put("etcd.leader-count", static_cast<qint64>(sum.leaders.size()));
    put("etcd.raft-gap", sum.newest - qMax<qint64>(0, sum.oldest));
}

void addStatus(const Json &answer, const SourceRef &source, FactSink &sink)
{
    const Json &status = valueAt(answer, "Status");
    const auto put = [&](const char *key, FactValue value) {
        sink.add(factAt(source, QLatin1String(key), std::move(value)));
    };
    put("etcd.version", textAt(status, "version"));
    put("etcd.db-size", integerAt<qint64>(status, "dbSize"));
    put("etcd.db-size-in-use", integerAt<qint64>(status, "dbSizeInUse"));
    put("etcd.has-leader", hasLeader(status));
    put("etcd.errors", trimmedTextsAt(status, "errors"));
}

void addHealth(const Json &answer, const SourceRef &source, FactSink &sink)
{
    const Json &health = valueAt(answer, "health");
    if (!health.is_boolean()) {
        return;
    }
    sink.add(factAt(source, QStringLiteral("etcd.endpoint-healthy"), health.get<bool>()));
    const QString error = textAt(answer, "error");
    if (!error.isEmpty()) {
        sink.add(factAt(source, QStringLiteral("etcd.endpoint-error"), error.trimmed()));
    }
}

void addMembers(const Json &answer, const SourceRef &source, FactSink &sink, Sum &sum)
{
    QStringList names;
    QStringList peers;
    for (const Json &member : valueAt(answer, "members")) {
        const QString name = textAt(member, "name");
        ++sum.members;
        const bool learner = isTrueAt(member, "isLearner");
        sum.voters += learner ? 0 : 1;
        if (learner) {
            sum.learners.append(name);
        }
        names.append(name.isEmpty() ? QStringLiteral("(unstarted)") : name);
        peers.append(trimmedTextsAt(member, "peerURLs"));
    }
    sum.membersAt = source;
    sink.add(factAt(source, QStringLiteral("etcd.members"), static_cast<qint64>(sum.members)));
    sink.add(factAt(source, QStringLiteral("etcd.member-names"), names));
    sink.add(factAt(source, QStringLiteral("etcd.member-peers"), peers));
    sink.add(factAt(source, QStringLiteral("etcd.learners"), sum.learners));
}

void addEntry(const Json &entry, const SourceRef &source, bool cluster, FactSink &sink, Sum &sum)
{
    if (valueAt(entry, "Status").is_object()) {
        sum.alive += cluster ? 1 : 0;
        sum.clusterAt = cluster ? source : sum.clusterAt;
        if (cluster) {
            compareMember(entry, sum);
        } else {
            addStatus(entry, source, sink);
        }
    } else {
        addHealth(entry, source, sink);
    }
}

void addJson(const Json &answer, const SourceRef &source, FactSink &sink, Sum &sum)
{
    const bool cluster = source.section == QLatin1String("cluster");
    if (answer.is_array()) {
        for (const Json &entry : answer) {
            addEntry(entry, source, cluster, sink, sum);
        }
    } else if (valueAt(answer, "members").is_array()) {
        addMembers(answer, source, sink, sum);
    } else if (!valueAt(answer, "health").is_null()) {
        addHealth(answer, source, sink);
    }
}

} // namespace

QStringList EtcdStatusParser::probes() const
{
    return {QStringLiteral("etcd.status")};
}

void EtcdStatusParser::parse(const Artifact &artifact, FactSink &sink) const
{
    static const QRegularExpression alarm(QStringLiteral("^memberID:(\\d+) +alarm:(\\w+)"));
    QStringList alarms;
    Sum sum;
    bool asked = false;
    bool hasFailed = false;
    SourceRef alarmAt;
    for (const ArtifactLine &line : linesOf(artifact)) {
        const SourceRef source = sourceAt(artifact, line, line);
        const bool json = line.text.startsWith('[') || line.text.startsWith('{');
        // etcdctl's own errors are JSON lines too, with a level.
        if (json && !line.text.startsWith("{\"level\"")) {
            const auto answer = parseJson(line.text.toByteArray());
            if (!answer) {
                sink.unparsable(source, QStringLiteral("not JSON"));
            } else {
                addJson(*answer, source, sink, sum);
                asked = asked || answer->is_object() || !answer->empty();
            }
        } else if (const auto match = alarm.match(
                       QString::fromLatin1(line.text.first(qMin<qsizetype>(line.text.size(), 200))));
                   match.hasMatch()) {
            alarms.append(match.captured(2));
            alarmAt = source;
        } else if (line.text.startsWith("Error:")
                   && (source.section == u"status" || source.section == u"alarms")) {
            hasFailed = true;
            sink.unparsable(source, QStringLiteral("the alarms were not listed"));
        }
    }
    if ((asked && !hasFailed) || !alarms.isEmpty()) {
        alarms.removeDuplicates();
        sink.add(factAt(alarmAt.isNull() ? SourceRef{artifact.node, artifact.probe, {}, 0, 0} : alarmAt,
                        QStringLiteral("etcd.alarms"), alarms));
    }
    if (sum.members > 0 && !sum.clusterAt.isNull()) {
        sink.add(
            factAt(sum.clusterAt, QStringLiteral("etcd.members-answering"), static_cast<qint64>(sum.alive)));
        sink.add(factAt(sum.clusterAt, QStringLiteral("etcd.quorum"), sum.votes > sum.voters / 2));
        sink.add(factAt(sum.clusterAt, QStringLiteral("etcd.spare-voters"),
                        qint64(sum.votes - sum.voters / 2 - 1)));
    }
    if (sum.alive > 0) {
        addComparison(sum, sink);
    }
}

} // namespace gordian
