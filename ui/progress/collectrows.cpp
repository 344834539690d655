// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/collectrows.h"

#include "shared/currentnarrative.h"
#include "shared/language.h"
#include "shared/noderows.h"
#include "shared/summary.h"

#include "report/summary/componentstate.h"
#include "session/investigation.h"

#include <QCoreApplication>

#include <algorithm>

namespace gordian::ui {

namespace {

QHash<QString, QMap<ComponentState, ComponentTally>> talliesByNode(const Investigation &investigation,
                                                                   const Phrases &phrases)
{
    const QVector<ComponentCard> cards = componentCards(displayedDiagnosis(investigation), phrases);
    QHash<QString, QMap<ComponentState, ComponentTally>> tallies;
    for (const ComponentCard &card : cards) {
        ComponentTally &tally = tallies[card.node][card.state];
        tally.health = healthOf(card.state);
        tally.isCause = card.state == ComponentState::RootCause || card.state == ComponentState::Suspected;
        tally.state = stateName(card.state, phrases);
        tally.names.append(card.name);
    }
    return tallies;
}

QString collectStatus(const NodeRow &node, bool isSlow)
{
    if (node.mayRetry) {
        return node.detail;
    }
    if (node.connection == ConnectState::Running && !node.waitsForUser && !isSlow) {
        return QCoreApplication::translate("CollectRows", "collecting");
    }
    return node.state.isEmpty() ? QCoreApplication::translate("CollectRows", "imported") : node.state;
}

} // namespace

CommandsByNode commandsRun(const Case &shown, const QDateTime &runStart)
{
    CommandsByNode commands;
    for (const Artifact &artifact : shown.artifacts) {
        if (!wasCancelled(artifact)) {
            commands[artifact.node].append(&artifact);
        }
    }
    for (const NodeRecord &record : shown.nodes) {
        QVector<const Artifact *> &ofNode = commands[record.node.id];
        if (isNodeBusy(record)) {
            ofNode.removeIf([&](const Artifact *artifact) { return artifact->collectedAt < runStart; });
        }
        std::ranges::stable_sort(ofNode, {}, &Artifact::collectedAt);
    }
    return commands;
}

int collectPercent(int done, int planned)
{
    constexpr int kPlannedPercent = 90;
    return kPlannedPercent * done / std::max(1, planned);
}

QVector<CollectRow> collectRows(const Investigation &investigation, const Language &language,
                                const CommandsByNode &commands)
{
    const Phrases &phrases = language.phrases();
    const auto tallies = talliesByNode(investigation, phrases);
    const QVector<NodeRow> nodes = nodeRows(investigation, language);
    QVector<CollectRow> rows;
    for (const NodeRow &node : nodes) {
        const NodeRecord &record = *investigation.currentCase().node(node.id);
        CollectRow &row = rows.emplace_back();
        row.id = node.id;
        row.name = node.name;
        row.health = node.health;
        row.waitsForUser = node.waitsForUser;
        row.isUnreachable = node.mayRetry;
        row.status = collectStatus(node, investigation.progress(node.id).isSlow);
        row.advice = row.isUnreachable ? phrases.failure(*record.failure).advice : QString();
        row.percent =
            investigation.isCollecting() && isNodeBusy(record) ? collectPercent(node.done, node.total) : -1;
        row.components = tallies.value(node.id).values();
        qint64 bytes = 0;
        for (const Artifact *artifact : commands[node.id]) {
            row.commands += artifact->state != ArtifactState::NotCollected ? 1 : 0;
            bytes += artifact->output.size();
        }
        row.bytes = bytes > 0 ? phrases.bytes(bytes) : QStringLiteral("—");
    }
    return rows;
}

} // namespace gordian::ui
