// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/preconditioncheck.h"

#include "core/fixing/confinement.h"
#include "core/planoutput.h"

namespace gordian {

PreconditionCheck::PreconditionCheck(Investigation &investigation, Plan plan, const QString &kind,
                                     QStringList nodes)
    : m_investigation(investigation),
      m_plan(std::move(plan)),
      m_kind(kind),
      m_nodes(std::move(nodes)),
      m_transports(investigation),
      m_engine(investigation.knowledge(), investigation.plugins().parsers()),
      m_runner(m_engine),
      m_collector(m_transports, [this](NodeRecord record, int wave, const QVector<Artifact> &soFar) {
          record.change = changeOn(record.node.id);
          return m_investigation.plugins().approvals().runnable(m_engine.plan(record, wave, soFar));
      })
{
    connect(&m_collector, &Collector::nodeChanged, this,
            [this](const NodeRecord &record) { *m_collected.node(record.node.id) = record; });
    connect(&m_collector, &Collector::artifactCollected, this,
            [this](const Artifact &artifact) { m_collected.put(artifact); });
    connect(&m_collector, &Collector::finished, this, &PreconditionCheck::handleCollected);
    connect(&m_runner, &DiagnosisRunner::diagnosed, this, &PreconditionCheck::conclude);
}

void PreconditionCheck::start()
{
    QVector<Node> nodes;
    for (const NodeImpact &impact : std::as_const(m_plan.impacts)) {
        const NodeRecord *record = m_investigation.currentCase().node(m_nodes.at(impact.node));
        nodes.append(record ? record->node : Node());
        m_collected.nodes.emplace_back().node = nodes.last();
    }
    CollectOptions options;
    options.privileges = ShellPrivileges::SudoPassword;
    options.authPrompter = &m_investigation.questions();
    options.distributions =
        m_investigation.plugins().approvals().runnable(m_investigation.knowledge().distributions());
    m_collector.start(nodes, options);
}

PlannedChange PreconditionCheck::changeOn(const QString &node) const
{
    PlannedChange change{m_kind, {}, m_plan.impactOn(int(m_nodes.indexOf(node))).disruptions};
    (m_plan.isRecovery() ? change.recovery : change.fix) = m_plan.fix.id;
    for (const PlannedAction &planned : m_plan.actions) {
        if (planned.node == m_nodes.indexOf(node)) {
            change.paths += pathsNamedBy(planned.action);
        }
    }
    return change;
}

void PreconditionCheck::handleCollected()
{
    for (NodeRecord &record : m_collected.nodes) {
        if (record.failure) {
            emit lost(*record.failure);
            return;
        }
        record.change = changeOn(record.node.id);
        record.isChangeTarget = true;
    }
    m_runner.request(m_collected);
}

void PreconditionCheck::conclude(const Diagnosis &diagnosis)
{
    if (m_runner.isBusy()) {
        return; // some output is still being parsed
    }
    QVector<Refusal> refusals;
    for (const PreflightItem &item : diagnosis.preflight.value_or(Preflight()).items) {
        const Finding &finding = item.finding;
        if (finding.health == Health::Failed || (finding.health == Health::Unknown && m_plan.isAllowed())) {
            refusals.append({RefusalReason::CheckFailed, -1, finding.id, finding.says});
        } else if (finding.health == Health::Degraded && m_plan.isRecovery()) {
            m_plan.recovery.warnings.append(finding.says);
        }
    }
    // They replace the refusal of a recovery, which may follow from them.
    m_plan.refusals = refusals.isEmpty() ? m_plan.refusals : refusals;
    for (NodeImpact &impact : m_plan.impacts) {
        const NodeRecord &record = *m_collected.node(m_nodes.at(impact.node));
        const Artifact *services = m_collected.artifact(record.node.id, kServicesProbe);
        const KnowledgeBase &knowledge = m_investigation.knowledge();
        impact.services = servicesIn(services ? services->output : QByteArray());
        if (const Probe *probe = knowledge.probe(kServicesProbe)) {
            impact.servicesCommand = knowledge.distribution(record.distribution).filled(probe->run);
        }
    }
    emit checked(m_plan);
}

} // namespace gordian
