// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "maintenance/maintenancestate.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/vertexstate.h"
#include "demo/demonode.h"
#include "fix/journal.h"
#include "report/changes/comparison.h"
#include "report/reportcontext.h"
#include "session/fixing/sametarget.h"
#include "session/investigation.h"

#include <QFileInfo>

namespace gordian::ui {

namespace {

bool hasFixSince(const QDateTime &time, const ReportInput &current)
{
    return std::ranges::any_of(current.investigated.fixRuns, [&](const FixRunRecord &run) {
        const RecoveryRule *rule = findBy(current.knowledge.recoveries(), run.fix, &RecoveryRule::id);
        return !(rule && onlyCopies(*rule)) && !run.events.isEmpty() && run.events.last().at > time;
    });
}

PreflightResult resultOf(const ExportedCase &checked, const ReportInput &current, const Phrases &phrases,
                         const QDateTime &now)
{
    const ReportInput then{checked.investigated, checked.diagnosis, current.knowledge};
    const QDateTime time = reportTime(checked.investigated);
    PreflightResult result{summarizePreflight(*checked.diagnosis.preflight, CaseFormatter(then, phrases)),
                           time.addDays(1) < now || hasFixSince(time, current)};
    for (const QString &node : checked.diagnosis.preflight->nodes) {
        result.targets.insert(node, CaseFormatter(then, phrases).nodeNames({node}));
    }
    if (reportTime(current.investigated) != time) {
        const CheckDifference since = differenceOf(then, current, phrases);
        const ClusterComparison &settings = since.settings;
        result.isOutdated = result.isOutdated || !since.appeared.isEmpty() || !settings.unexpected.isEmpty()
            || !settings.expected.isEmpty() || !settings.unmatchedNodes.isEmpty();
        for (PreflightEntry &entry : result.summary.entries) {
            entry.quotes.clear();
        }
    }
    return result;
}

} // namespace

const RecoveryRule *MaintenanceState::recoveryFor(RecoveryPurpose purpose) const
{
    return findBy(recoveries, purpose, &RecoveryRule::purpose);
}

const CauseVerdict *MaintenanceState::causeFor(const RecoveryRule &rule) const
{
    return findIf(causes, [&](const CauseVerdict &each) { return each.advertisedRecovery() == rule.id; });
}

const CertificateExpiry *MaintenanceState::nextExpiry() const
{
    return findBy(overview.certificates, false, &CertificateExpiry::isOptional);
}

QVector<FixOption> MaintenanceState::optionsFor(const RecoveryRule &rule, const Phrases &phrases) const
{
    if (const CauseVerdict *cause = causeFor(rule)) {
        return cause->recoveryOptions;
    }
    FixOption snapshot{kSnapshotOption, {}, true};
    snapshot.pattern = QStringLiteral("/.+");
    for (const DatastoreSnapshot &each : overview.backups) {
        if (!snapshot.candidates.contains(each.path)) {
            snapshot.candidates << each.path;
            snapshot.notes.insert(each.path,
                                  each.time.isValid() ? QStringLiteral("%1, %2").arg(
                                      each.nodeName, phrases.timePoint(each.time))
                                                      : each.nodeName);
        }
    }
    return {snapshot};
}

bool hasLiveNodes(const Investigation &investigation)
{
    return std::ranges::any_of(investigation.currentCase().nodes, [&](const NodeRecord &record) {
        return investigation.progress(record.node.id).state != ConnectState::Idle && !isDemo(record.node)
            && !record.distribution.isEmpty();
    });
}

QVector<DatastoreSnapshot> downloadedSnapshots(const Case &shown, const QVector<FixRun> &runs)
{
    QVector<DatastoreSnapshot> found;
    for (const FixRun &run : runs) {
        const QFileInfo file(run.plan.recovery.download);
        const auto isSource = [&](const NodeRecord &each) { return isSameTarget(each.node, run.plan.node); };
        if (run.state == FixRunState::Applied && file.isFile() && std::ranges::any_of(shown.nodes, isSource)
            && !findBy(found, file.filePath(), &DatastoreSnapshot::path)) {
            found.append({{}, {}, file.filePath(), file.lastModified().toUTC(), file.size()});
        }
    }
    return found;
}

MaintenanceState maintenanceStateOf(const ReportInput &input, const QMap<QString, ExportedCase> &checked,
                                    const Phrases &phrases, const std::optional<QDateTime> &liveAt)
{
    const Narrative narrative = narrate(input, phrases);
    MaintenanceState state;
    state.hasLiveNodes = liveAt.has_value();
    state.now = liveAt.value_or(reportTime(input.investigated));
    state.isOld = reportTime(input.investigated).addDays(1) < state.now;
    state.hasGaps = hasRelevantGaps(input.diagnosis.coverage);
    state.situation = narrative.situation;
    state.headline = narrative.headline;
    state.overview = overviewOf(input.investigated, input.diagnosis, input.knowledge);
    for (CertificateExpiry &certificate : state.overview.certificates) {
        certificate.countFrom(std::max(state.now, state.overview.snapshot.time));
    }
    std::ranges::copy_if(input.diagnosis.causes, std::back_inserter(state.causes), isStatedCause);
    state.recoveries = input.knowledge.recoveries();
    for (const auto &[kind, each] : checked.asKeyValueRange()) {
        state.checks.insert(kind, resultOf(each, input, phrases, state.now));
    }
    return state;
}

} // namespace gordian::ui
