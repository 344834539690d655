// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/livecommand.h"

#include "cli/clitext.h"
#include "cli/outputs.h"
#include "cli/verdicttext.h"
#include "core/lists.h"
#include "guard/secretfilter.h"
#include "inventory/sshcommand.h"
#include "report/document/document.h"
#include "report/summary/leadingsymptom.h"
#include "transport/config/sshline.h"

#include <QDir>
#include <QTemporaryDir>

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr int kWaitMilliseconds = 15'000; // then the other nodes' results are printed
constexpr std::chrono::seconds kQuietOnTerminal(3);
constexpr std::chrono::seconds kQuietInLog(30);
constexpr qsizetype kMaxEarlyLines = 20;

bool hasEnded(const NodeRecord &record)
{
    return record.state == ConnectState::Closed || record.state == ConnectState::Failed;
}

} // namespace

LiveCommand::LiveCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                         const Phrases &phrases)
    : NodeCommand(arguments, investigation, terminal, phrases),
      m_offerCheck(investigation, defaultJournalDirectory())
{
    connect(&m_offerCheck, &OfferCheck::checked, this, [this] { emit finished(conclude()); });
    connect(&m_investigation, &Investigation::nodeChanged, this, &LiveCommand::showProgress);
    connect(&m_investigation, &Investigation::nodeChanged, this, &LiveCommand::countEnded);
    connect(&m_investigation, &Investigation::artifactArrived, this, &LiveCommand::showProgress);
    connect(&m_investigation, &Investigation::collectingChanged, this, &LiveCommand::finishIfDone);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &LiveCommand::finishIfDone);
    connect(&m_investigation, &Investigation::nodeChanged, this, &LiveCommand::reportSlowNode);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &LiveCommand::reportSymptoms);
    connect(&m_quietStart, &QTimer::timeout, this, [this] {
        m_quietStart.stop();
        reportSymptoms();
    });
    m_sinceLastEnd.setSingleShot(true);
    m_sinceLastEnd.setInterval(kWaitMilliseconds);
    connect(&m_sinceLastEnd, &QTimer::timeout, this, &LiveCommand::printPartialResults);
    connect(&m_investigation, &Investigation::savingFailed, this, [this](const Error &error) {
        m_savingFailed = true;
        m_terminal.say(m_phrases.error(error));
    });
}

LiveCommand::~LiveCommand() = default;

void LiveCommand::reportSlowNode(const QString &node)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (m_arguments.quiet || !record || !m_investigation.progress(node).isSlow
        || m_slowNodes.contains(node)) {
        return;
    }
    m_slowNodes << node;
    m_terminal.say(
        CliText::tr("%1 is slow or overloaded. Still waiting; press Ctrl+C to stop.").arg(record->node.name));
    m_quietStart.stop();
    reportSymptoms();
}

void LiveCommand::reportSymptoms()
{
    if (m_arguments.quiet || m_quietStart.isActive() || !m_investigation.isCollecting()
        || m_reported.size() >= kMaxEarlyLines) {
        return;
    }
    const Narrative soFar = narrate(reportInput(), m_phrases, DiagnosisPhase::InProgress);
    const auto sayOnce = [this](const QString &key, const QString &line) {
        if (m_reported.size() < kMaxEarlyLines && !m_reported.contains(key)) {
            m_reported << key;
            m_terminal.say(line);
        }
    };
    for (const ReportedCause &cause : soFar.causes) {
        sayOnce(cause.id, CliText::tr("Preliminary result: %1").arg(cause.sentence));
    }
    for (const Remark &symptom : soFar.unexplained + soFar.causes.value(0).follows) {
        sayOnce(symptom.component + symptom.says, CliText::tr("Symptom: %1").arg(sentenceOf(symptom)));
    }
}

void LiveCommand::countEnded()
{
    const auto &nodes = m_investigation.currentCase().nodes;
    const auto ended = std::count_if(nodes.cbegin(), nodes.cend(), hasEnded);
    if (ended != std::exchange(m_ended, ended)) {
        m_sinceLastEnd.start();
    }
}

/// One slow node must not delay the findings for the others.
void LiveCommand::printPartialResults()
{
    QStringList awaited;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        if (!hasEnded(record) && !m_investigation.progress(record.node.id).waitsForNodes) {
            awaited.append(Terminal::harmless(record.node.name));
        }
    }
    if (m_done || m_arguments.quiet || awaited.isEmpty()) {
        return;
    }
    const ReportInput input = reportInput();
    m_terminal.say(CliText::tr("Still waiting for %1; press Ctrl+C to skip. So far: %2")
                       .arg(awaited.join(QStringLiteral(", ")),
                            Terminal::harmless(
                                inOneLine(narrate(input, m_phrases, DiagnosisPhase::InProgress).headline))));
}

void LiveCommand::start(const QVector<Node> &nodes)
{
    m_quietStart.start(m_terminal.showsProgress() ? kQuietOnTerminal : kQuietInLog);
    m_investigation.addNodes(nodes);
    m_investigation.collect(m_questions.collectOptions());
    if (m_interrupted) {
        m_investigation.cancel();
    }
}

void LiveCommand::interrupt()
{
    m_interrupted = true;
    m_terminal.say(
        CliText::tr("Interrupted: analyzing the data collected so far. Press Ctrl+C again to exit."));
    m_investigation.cancel();
    m_offerCheck.cancel();
}

void LiveCommand::showProgress()
{
    if (m_arguments.quiet || !m_terminal.showsProgress() || m_done) {
        return;
    }
    QStringList parts;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        const NodeProgress progress = m_investigation.progress(record.node.id);
        const QString state = progress.probesTotal > 0
            ? QStringLiteral("%1/%2").arg(progress.probesDone).arg(progress.probesTotal)
            : m_phrases.connectState(progress.state);
        parts.append(Terminal::harmless(record.node.name) + QLatin1Char(' ') + state);
    }
    m_terminal.progress(parts.join(QStringLiteral("  ")));
}

void LiveCommand::finishIfDone()
{
    if (m_done || m_investigation.isBusy()) {
        return;
    }
    m_done = true;
    // It takes another login, which is only worth it for someone who reads the next step.
    const bool isRead = m_arguments.command == Command::Diagnose && m_terminal.canAsk()
        && !m_arguments.outputs.printsReport() && !m_arguments.demo && !m_interrupted;
    if (isRead && m_offerCheck.start()) {
        if (!m_arguments.quiet) {
            m_terminal.progress(CliText::tr("Checking that the fix can be applied"));
        }
        return;
    }
    emit finished(m_arguments.command == Command::Discover ? printDiscovered() : conclude());
}

ExitCode LiveCommand::conclude()
{
    const ReportInput input = reportInput();
    if (!m_arguments.outputs.printsReport()) {
        const QString command = fixCommandLine(m_arguments, QStringLiteral("apply"),
                                               input.diagnosis.causes.value(0).firstOffer());
        printVerdict(input, m_arguments, command, refusalHint() + otherNodesHint(), m_terminal, m_phrases);
    }
    const auto errors =
        writeOutputs(m_arguments.outputs, input, m_investigation.plugins(), m_terminal, m_phrases);
    for (const Error &error : errors) {
        m_terminal.say(m_phrases.error(error));
    }
    if (!errors.isEmpty() || m_savingFailed) {
        persistCase();
        return ExitCode::UsageOrInternal;
    }
    return exitCodeFor(input.diagnosis, m_arguments.failOn);
}

QStringList LiveCommand::refusalHint() const
{
    if (m_offerCheck.refusals().isEmpty()) {
        return {};
    }
    const QString hint = CliText::tr("The fix %1 cannot be applied now. %2")
                             .arg(m_investigation.diagnosis().causes.first().firstOffer(),
                                  m_phrases.refusal(m_offerCheck.refusals().first()));
    return mapped(hint.split(u'\n'), [](const QString &line) { return Terminal::harmless(line); });
}

/// Printed with the verdict, ready to append to the command: with the user, key and route of the reporting
/// node.
QStringList LiveCommand::otherNodesHint() const
{
    constexpr qsizetype kMaxOffered = 8;
    if (m_arguments.quiet || m_arguments.demo || !m_arguments.cluster.isEmpty()) {
        return {};
    }
    QVector<DiscoveredNode> finds = discoverNodes(m_investigation.currentCase());
    finds.removeIf([](const DiscoveredNode &find) { return find.already || find.sourceNode.isEmpty(); });
    inheritFromSshConfig(finds, m_investigation.currentCase(), m_arguments.sshConfigFile);
    const QStringList lines = mapped(finds.mid(0, kMaxOffered), [&](const DiscoveredNode &find) {
        return withoutSecrets(typedLineOf(find.node));
    });
    const QString hint = CliText::tr("Other nodes were discovered. To diagnose them, add to the command:\n"
                                     "  %1")
                             .arg(Terminal::harmless(shellLine(lines)));
    return lines.isEmpty() ? QStringList() : hint.split(u'\n');
}

/// Collection may have been slow and the cluster may have changed since, so keep the data even if a report
/// cannot be written.
void LiveCommand::persistCase()
{
    if (m_investigation.currentCase().artifacts.isEmpty()) {
        return;
    }
    QString path = m_savingFailed ? QString() : m_investigation.filePath();
    if (path.isEmpty()) {
        // A new directory that other users cannot read.
        QTemporaryDir directory(QDir::tempPath() + QStringLiteral("/gordianctl-XXXXXX"));
        path = directory.filePath(QStringLiteral("case.gordian"));
        if (!directory.isValid() || !m_investigation.saveAs(path)) {
            return;
        }
        directory.setAutoRemove(false);
    }
    m_terminal.say(
        CliText::tr("The case is saved in %1. To generate a report from it: gordianctl report %1 --html FILE")
            .arg(path));
}

ExitCode LiveCommand::printDiscovered()
{
    if (m_investigation.diagnosis().overall == Overall::NothingDiagnosed) {
        return conclude();
    }
    const QVector<DiscoveredNode> finds = discoverNodes(m_investigation.currentCase());
    for (const DiscoveredNode &find : finds) {
        m_terminal.print(QStringLiteral("%1\t%2\t%3\t%4\n")
                             .arg(Terminal::harmless(find.node.endpoint.host),
                                  Terminal::harmless(find.node.name),
                                  find.node.role == NodeRole::ControlPlane ? QStringLiteral("control-plane")
                                                                           : QStringLiteral("-"),
                                  find.already ? CliText::tr("diagnosed") : Terminal::harmless(find.source)));
    }
    return ExitCode::NoProblems;
}

} // namespace gordian
