// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/questions.h"

#include "cli/clitext.h"
#include "transport/config/hopplan.h"

namespace gordian {

namespace {

QString questionFor(const SecretRequest &request, const SecretPrompt &prompt)
{
    const QString who = request.hop.display();
    switch (request.kind) {
    case SecretKind::Password:
        return CliText::tr("Password for %1:").arg(who);
    case SecretKind::KeyPassphrase:
        return CliText::tr("Passphrase for key %1:").arg(request.identity);
    case SecretKind::SudoPassword:
        return CliText::tr("sudo password for %1:").arg(who);
    case SecretKind::KeyboardInteractive:
        break;
    }
    const QString title = request.title.isEmpty() ? QString() : request.title + QStringLiteral(": ");
    return who + QStringLiteral(": ") + title + prompt.text;
}

} // namespace

Questions::Questions(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                     QObject *parent)
    : QObject(parent),
      m_arguments(arguments),
      m_investigation(investigation),
      m_terminal(terminal)
{
    // Queued: prompts block the terminal and must not run inside the code that raised them.
    connect(&m_investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this,
            &Questions::askHostKeys, Qt::QueuedConnection);
    connect(&m_investigation.questions().secrets, &SecretQueue::frontChanged, this, &Questions::askSecret,
            Qt::QueuedConnection);
}

CollectOptions Questions::collectOptions() const
{
    CollectOptions options;
    options.change = m_arguments.change;
    options.changeTarget = m_arguments.changeTarget;
    // A recovery inspects the nodes itself.
    options.connectOnly =
        m_arguments.isRecovery && !m_arguments.outputs.hasReport() && m_arguments.outputs.caseFile.isEmpty();
    options.connectOnly |= m_arguments.isRecovery && m_arguments.fixVerb == FixVerb::Plan;
    options.networkTests = m_arguments.networkTests;
    if (m_arguments.sudo == SudoMode::Never) {
        options.privileges = ShellPrivileges::Account;
    } else if (m_given.hasSudoPassword() || m_arguments.sudo == SudoMode::Ask) {
        options.privileges = ShellPrivileges::SudoPassword;
    }
    return options;
}

Result<void> Questions::readSecrets()
{
    return m_given.read(m_arguments);
}

void Questions::askHostKeys()
{
    const QVector<HostKeyOffer> offers = m_investigation.questions().hostKeys.pending();
    if (offers.isEmpty()) {
        return;
    }
    QStringList nodes;
    QString question =
        CliText::tr("Unknown host keys. Verify the fingerprints on each node's console:") + QLatin1Char('\n');
    for (const HostKeyOffer &offer : offers) {
        nodes.append(offer.node);
        question +=
            QStringLiteral("  %1  %2 %3\n").arg(offer.hop.display(), offer.key.type, offer.key.sha256);
    }
    question += CliText::tr("Trust these keys permanently? (yes/no)");
    if (m_terminal.canAsk() && m_terminal.confirm(question)) {
        m_investigation.questions().hostKeys.accept(nodes);
    } else {
        m_investigation.questions().hostKeys.reject(nodes);
    }
}

std::optional<Endpoint> Questions::machineOf(const QString &node) const
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (record == nullptr || record->node.via != Via::Ssh) {
        return record == nullptr ? std::nullopt : std::optional(record->node.endpoint);
    }
    const auto way = HopPlanner(sshSettings(m_arguments)).plan(record->node);
    return way && !way->isEmpty() ? std::optional(way->last().endpoint) : std::nullopt;
}

std::optional<Secret> Questions::secretFor(const SecretRequest &request, const SecretPrompt &prompt)
{
    if (request.kind == SecretKind::SudoPassword && m_arguments.sudo == SudoMode::Never) {
        return std::nullopt;
    }
    if (auto given = m_given.answerTo(request, machineOf(request.node))) {
        return given;
    }
    if (request.attempt > 1) {
        m_terminal.say(CliText::tr("Authentication failed. Try again."));
    }
    return m_terminal.askSecret(Terminal::harmless(questionFor(request, prompt)), prompt.echo);
}

void Questions::askSecret()
{
    const SecretRequest *request = m_investigation.questions().secrets.front();
    if (request == nullptr) {
        return;
    }
    QVector<Secret> answers;
    for (const SecretPrompt &prompt : request->prompts) {
        const auto answer = secretFor(*request, prompt);
        if (!answer) {
            m_investigation.questions().secrets.decline();
            return;
        }
        answers.append(*answer);
    }
    m_investigation.questions().secrets.answer(answers, SecretQueue::Keep::InMemory);
}

} // namespace gordian
