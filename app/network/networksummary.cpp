// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/computedoutput.h"
#include "network/infer/fixparameters.h"
#include "network/networksteps.h"
#include "network/observe/nodenetwork.h"

namespace gordian {

namespace {

/// "w1 → w2 (10.244.2.5 tcp/9)". It has no words, because the packs insert it into translated sentences.
QString describeTest(const Case &investigated, const NetworkTest &test)
{
    const auto nameOf = [&](const QString &id) {
        const NodeRecord *record = investigated.node(id);
        return record && !record->node.name.isEmpty() ? record->node.name : id;
    };
    const QString target = (test.name + u' ' + test.target).trimmed() + u' ' + test.protocol
        + (test.port > 0 ? QStringLiteral("/%1").arg(test.port) : QString());
    return QStringLiteral("%1 → %2").arg(
        nameOf(test.from),
        test.to.isEmpty() ? target : QStringLiteral("%1 (%2)").arg(nameOf(test.to), target));
}

QString describeDrop(const NetworkDrop &drop, const QString &test)
{
    // A catch-all rule does not show what has to be allowed.
    QStringList place{drop.location,
                      drop.evidence.startsWith(u"-P ") ? QStringLiteral("policy DROP") : QString(),
                      drop.packet};
    place.removeAll(QString());
    QString line =
        QStringLiteral("drop %1 %2 | %3 | %4").arg(drop.code, test, place.join(u", "), drop.evidence);
    if (drop.counter) {
        line += QStringLiteral(" | counter %1 → %2, idle +%3")
                    .arg(drop.counter->before)
                    .arg(drop.counter->after)
                    .arg(drop.counter->idle);
    }
    return line;
}

/// One test for each fault.
QVector<NetworkTest> dropExamples(const NetworkResults &results)
{
    using enum NetworkDrop::Kind;
    constexpr qsizetype kMaxDirections = 6;
    QMap<std::pair<QString, QString>, NetworkTest> examples;
    QHash<QString, QStringList> directions;
    for (NetworkTest test : results.tests) {
        if (!test.drop) {
            continue;
        }
        NetworkDrop &drop = *test.drop;
        drop.code = !drop.isSuspect() || drop.kind == Policy ? drop.code : QStringLiteral("suspect");
        // The network between the nodes belongs to none of them.
        const bool isShared = drop.kind == InTransit || drop.kind == Mtu;
        NetworkTest &example = examples[{isShared ? QString() : drop.node, drop.code}];
        const auto rank = [](const NetworkDrop &each) { return std::pair(each.basis, !each.reply); };
        if (!example.drop || rank(drop) > rank(*example.drop)) {
            example = test;
        }
        if (QStringList &lost = directions[drop.code]; isShared) {
            lost.append(drop.evidence);
            lost.removeDuplicates();
            example.drop->evidence = lost.mid(0, kMaxDirections).join(u", ");
        }
    }
    return examples.values();
}

/// Tests that could not run leave a gap in the coverage, unless another test has already failed.
ArtifactState summaryState(const NetworkResults &results, const QString &node)
{
    using enum NetworkTest::Reason;
    ArtifactState state = ArtifactState::Collected;
    for (const NetworkTest &test : results.tests) {
        if (test.outcome == NetworkTest::Outcome::Failed) {
            return ArtifactState::Collected;
        }
        // Without ping, the TCP tests still show whether pods can talk.
        if (test.from == node && test.protocol != u"icmp") {
            state = test.reason == MissingTool                                 ? ArtifactState::CommandMissing
                : test.reason == NotPermitted                                  ? ArtifactState::NotPermitted
                : test.reason == NotCollected || test.reason == PossiblePolicy ? ArtifactState::NotCollected
                                                                               : state;
        }
    }
    return state;
}

} // namespace

QVector<Artifact> networkSummaries(const Case &investigated)
{
    const NetworkResults results = networkResults(investigated);
    QHash<QString, QStringList> lines;
    for (const NetworkTest &test : results.tests) {
        const QString reason = test.reason == NetworkTest::Reason::None
            ? QString()
            : QStringLiteral(": %1 %2").arg(test.outcome == NetworkTest::Outcome::Denied
                                                ? QStringLiteral("policy")
                                                : networkCode(test.reason),
                                            test.detail);
        const QString line = QStringLiteral("%1 %2 %3%4")
                                 .arg(networkCode(test.outcome), networkCode(test.kind),
                                      describeTest(investigated, test), reason);
        lines[test.from].append(line.simplified());
        if (!test.drop) {
            continue;
        }
        // The failure is also a symptom of the node that drops the packets.
        if (test.drop->node != test.from) {
            lines[test.drop->node].append(line.simplified());
        }
    }
    QHash<QString, QVector<Derivation>> derivations; // of the first lines
    for (const NetworkTest &test : dropExamples(results)) {
        derivations[test.drop->node].prepend(
            {test.drop->basis.value_or(Basis::Inferred), test.drop->sources});
        lines[test.drop->node].prepend(
            describeDrop(*test.drop, describeTest(investigated, test)).simplified());
    }
    const auto parameters = network::fixParameters(network::readNodes(investigated), results);
    QVector<Artifact> summaries;
    for (const QString &node : results.nodes) {
        if (const Artifact *endpoints = investigated.artifact(node, network::EndpointsProbe)) {
            Artifact summary;
            summary.node = node;
            summary.probe = kNetworkResultsProbe;
            summary.state = summaryState(results, node);
            summary.collectedAt = endpoints->collectedAt;
            summary.output = (lines.value(node) + parameters.value(node)).join(u'\n').toUtf8() + '\n';
            summary.outputBytes = summary.output.size();
            for (const Derivation &each : derivations.value(node)) {
                summary.derivations.insert(int(summary.derivations.size()) + 1, each);
            }
            summaries.append(summary);
        }
    }
    return summaries;
}

} // namespace gordian
