// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/toolrun.h"

#include "anonymize/textaliases.h"
#include "assistant/casequeries.h"
#include "assistant/proposaltools.h"
#include "casefile/casestore.h"
#include "core/json.h"
#include "core/lists.h"
#include "guard/secretartifact.h"
#include "guard/secretfilter.h"
#include "import/pastedtext.h"
#include "report/formats/brief.h"
#include "session/fixing/fixrunner.h"
#include "session/probefollower.h"

namespace gordian {

using namespace Qt::StringLiterals;

ToolRun::ToolRun(Investigation &investigation, const ToolAccess &access, Tool tool, ToolArguments arguments,
                 QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_access(access),
      m_tool(std::move(tool)),
      m_arguments(std::move(arguments))
{
    const auto resume = [this] {
        if (m_next) {
            whenIdle(std::exchange(m_next, {}));
        }
    };
    connect(&investigation, &Investigation::diagnosisChanged, this, resume, Qt::QueuedConnection);
    connect(&investigation, &Investigation::collectingChanged, this, resume, Qt::QueuedConnection);
}

void ToolRun::start(bool collects)
{
    whenIdle([this, collects] { collects ? collect(m_access.options, [this] { dispatch(); }) : dispatch(); });
}

void ToolRun::cancel()
{
    blockSignals(true);
    m_next = {};
    if (m_isCollecting) {
        m_investigation.cancel();
    }
}

void ToolRun::whenIdle(const std::function<void()> &next)
{
    if (m_investigation.isBusy()) {
        m_next = next;
        return;
    }
    m_isCollecting = false;
    next();
}

void ToolRun::collect(const CollectOptions &options, const std::function<void()> &next)
{
    if (const auto kept =
            std::exchange(m_hasCollected, true) ? Result<void>() : m_investigation.keepEvidence();
        !kept) {
        finish(failure(kept.error().code, m_phrases.error(kept.error())));
        return;
    }
    m_isCollecting = true;
    m_investigation.collect(options);
    whenIdle(next);
}

void ToolRun::finish(const Result<QString> &text)
{
    if (text && m_tool.kind == Tool::Kind::LookUpCause) {
        emit finished(withoutSecrets(*text)); // a runbook, whose links must stay whole
        return;
    }
    emit finished(text ? Result<QString>(m_access.redacted(*text))
                       : failure(text.error().code, m_access.redacted(text.error().detail)));
}

void ToolRun::dispatch()
{
    const auto node = nodeIdByName(m_investigation.currentCase(), m_arguments.take(u"node"_s));
    m_node = node.value_or(QString());
    if (!node) {
        finish(node);
    } else if (m_tool.kind == Tool::Kind::Search) {
        emit finished(searchEvidence(filteredCase().value_or(m_investigation.currentCase()),
                                     m_arguments[u"pattern"_s], m_node, m_arguments[u"source"_s],
                                     [this](const QString &text) { return m_access.redacted(text); }));
    } else if (m_tool.kind == Tool::Kind::ReadEvidence) {
        finish(readEvidence());
    } else if (m_tool.kind == Tool::Kind::NodeProbe) {
        runProbe();
    } else if (m_tool.kind == Tool::Kind::PreviewFix) {
        previewFix();
    } else if (m_tool.kind == Tool::Kind::Propose) {
        propose();
    } else if (m_tool.kind == Tool::Kind::Proposals) {
        // Clients commonly give up on a call after a minute.
        reportProposals(QDeadlineTimer(std::chrono::seconds(m_arguments[u"wait"_s] == u"true" ? 50 : 0)));
    } else if (m_tool.kind == Tool::Kind::Upgrade || m_tool.kind == Tool::Kind::Reboot) {
        runPreflight();
    } else {
        finish(query());
    }
}

std::optional<Case> ToolRun::filteredCase() const
{
    return caseForModel(m_investigation.currentCase(), m_investigation.knowledge(), m_access.applications,
                        m_access.aliases.get());
}

QString ToolRun::withoutComments(const QString &text) const
{
    return m_access.aliases ? QString::fromUtf8(m_access.aliases->withoutComments(text.toUtf8())) : text;
}

Result<QString> ToolRun::readEvidence() const
{
    const QString source = m_arguments[u"source"_s];
    if (m_access.applications == ApplicationData::Withheld
        && isApplicationLog(m_investigation.knowledge().probe(source))) {
        return failure(ErrorCode::FileNotReadable, applicationDataRefusal());
    }
    const Case shown = filteredCase().value_or(m_investigation.currentCase());
    if (const Artifact *artifact = shown.artifact(m_node, source)) {
        return describeArtifact(*artifact, m_phrases);
    }
    return failure(ErrorCode::NothingToDo, u"This node has no such source. See list_evidence."_s);
}

Result<QString> ToolRun::query() const
{
    const KnowledgeBase &knowledge = m_investigation.knowledge();
    const auto diagnose = [&](const Case &investigated) {
        return DiagnosisEngine(knowledge, m_investigation.plugins().parsers()).diagnose(investigated);
    };
    const bool quotesEvidence = m_tool.readsCluster() && m_tool.kind != Tool::Kind::ListEvidence;
    const std::optional<Case> filtered = quotesEvidence ? filteredCase() : std::nullopt;
    const Diagnosis diagnosis = filtered ? diagnose(*filtered) : m_investigation.diagnosis();
    const ReportInput input{filtered ? *filtered : m_investigation.currentCase(), diagnosis, knowledge};
    const CaseFormatter words(input, m_phrases);
    switch (m_tool.kind) {
    case Tool::Kind::Component:
        return describeComponent(words, m_arguments[u"component"_s], m_node);
    case Tool::Kind::ListEvidence:
        return listEvidence(words, m_node);
    case Tool::Kind::Objects:
        return describeObjects(words, m_arguments[u"resource"_s], m_arguments[u"namespace"_s],
                               m_arguments[u"name"_s]);
    case Tool::Kind::Changes:
        return QString(describeChanges(words) + (m_access.mayConnect ? describeReverts(words) : QString()));
    case Tool::Kind::Network:
        return describeNetworkTests(words);
    case Tool::Kind::Upgrade:
    case Tool::Kind::Reboot:
        return describePreflight(words);
    case Tool::Kind::LookUpCause:
        return lookUpCause(knowledge, m_arguments[u"query"_s], m_phrases);
    case Tool::Kind::Triage: {
        const Case pasted = caseFromText({m_arguments[u"text"_s].toUtf8()}, knowledge.probes());
        return briefOf({pasted, diagnose(pasted), knowledge}, m_phrases);
    }
    default:
        return QString(briefOf(input, m_phrases)
                       + (m_access.mayConnect ? describeEditors(words) : QString()));
    }
}

void ToolRun::runPreflight()
{
    CollectOptions options = m_access.options;
    options.change = {m_tool.kind == Tool::Kind::Upgrade ? kUpgrade : kReboot,
                      m_arguments.value(u"version"_s)};
    options.changeTarget = m_node;
    // The second collection keeps the user's case and report from turning into this check.
    collect(options, [this] { collect(m_access.options, [this, text = query()] { finish(text); }); });
}

void ToolRun::runProbe()
{
    auto *follower = new ProbeFollower(m_investigation, {.limit = std::chrono::minutes(0)}, this);
    connect(follower, &ProbeFollower::answered, this, [this](const Artifact &artifact) {
        const QString whole = describeArtifact(withoutSecrets(artifact), m_phrases);
        const bool isLog = isApplicationLog(m_investigation.knowledge().probe(artifact.probe));
        const QString text = isLog ? whole : withoutComments(whole);
        const bool succeeded =
            artifact.state == ArtifactState::Collected && (artifact.exitCode == 0 || artifact.truncated);
        finish(succeeded ? Result<QString>(text) : failure(ErrorCode::FileNotReadable, text));
    });
    connect(follower, &ProbeFollower::ended, this, [this](ProbeFollower::Reason reason) {
        finish(failure(ErrorCode::FileNotReadable,
                       reason == ProbeFollower::Reason::DeadlineExceeded
                           ? u"Refused: a non-root account can change a path that this would use."_s
                           : u"The node was not reached, or the login needs the user."_s));
    });
    QMap<QString, QString> variables{
        {toolVariable(u"application_data"_s),
         m_access.applications == ApplicationData::Shared ? u"allowed"_s : applicationDataRefusal()}};
    for (const auto &[name, value] : m_arguments.asKeyValueRange()) {
        variables.insert(toolVariable(name), value);
    }
    follower->start(m_node, m_tool.probe, m_access.options, variables);
}

void ToolRun::previewFix()
{
    for (const CauseVerdict &cause : m_investigation.diagnosis().causes) {
        for (const Fix &fix : cause.fixes) {
            if (fix.id != m_arguments[u"fix"_s] || (!m_node.isEmpty() && fix.node != m_node)) {
                continue;
            }
            auto *runner = new FixRunner(m_investigation, m_access.journals, this);
            connect(runner, &FixRunner::planned, this,
                    [this](const Plan &plan) { finish(withoutComments(describePlan(plan, m_phrases))); });
            connect(runner, &FixRunner::lost, this, [this](const ConnectFailure &why) {
                finish(failure(ErrorCode::NothingToDo, m_phrases.failure(why).title));
            });
            if (const auto started = runner->plan(cause, fix); !started) {
                finish(failure(ErrorCode::NothingToDo, m_phrases.error(started.error())));
            }
            return;
        }
    }
    finish(failure(ErrorCode::NothingToDo, u"The diagnosis offers no such fix. Call diagnose."_s));
}

void ToolRun::propose()
{
    const KnowledgeBase &knowledge = m_investigation.knowledge();
    const auto proposal = storeProposal(
        parseJson(m_arguments[u"changes"_s].toUtf8()).value_or(Json()), m_arguments[u"reason"_s],
        {m_investigation.currentCase(), m_investigation.diagnosis(), knowledge},
        ProposalStore(m_access.journals));
    if (proposal) {
        emit proposed(proposal->id);
    }
    finish(proposal.transform([&](const Proposal &stored) { return describeProposal(stored, knowledge); }));
}

/// Another process applies them, so it polls.
void ToolRun::reportProposals(QDeadlineTimer patience)
{
    const QString wanted = m_arguments.value(u"proposal"_s);
    QVector<Proposal> all = ProposalStore(m_access.journals).allFor(m_investigation.currentCase());
    all.removeIf([&](const Proposal &each) { return !wanted.isEmpty() && each.id != wanted; });
    if (all.isEmpty() && !wanted.isEmpty()) {
        finish(failure(ErrorCode::NothingToDo, u"There is no such proposal for these nodes."_s));
        return;
    }
    using enum ProposalStatus;
    if (!all.isEmpty() && QList{Waiting, Applying, Applied}.contains(all.first().status)
        && !patience.hasExpired()) {
        QTimer::singleShot(std::chrono::milliseconds(500), this,
                           [this, patience] { reportProposals(patience); });
        return;
    }
    const QStringList texts = mapped(
        all, [this](const Proposal &each) { return describeProposal(each, m_investigation.knowledge()); });
    finish(texts.join(u"\n\n"));
}

} // namespace gordian
