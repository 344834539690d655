// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/opinioncommand.h"

#include "cli/clitext.h"
#include "cli/commands/mcpcommand.h"
#include "cli/outputs.h"
#include "cli/verdicttext.h"
#include "report/visibletext.h"

namespace gordian {

using namespace Qt::StringLiterals;

OpinionCommand::OpinionCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                               const Phrases &phrases)
    : NodeCommand(arguments, investigation, terminal, phrases)
{
    m_settings = {arguments.endpoint.isEmpty() ? m_settings.endpoint : arguments.endpoint,
                  arguments.model.isEmpty() ? m_settings.model : arguments.model,
                  arguments.maxToolCalls.value_or(m_settings.maxToolCalls),
                  arguments.timeoutSeconds.value_or(m_settings.timeoutSeconds)};
    connect(&investigation, &Investigation::collectingChanged, this, &OpinionCommand::prepareIfIdle,
            Qt::QueuedConnection);
    connect(&investigation, &Investigation::diagnosisChanged, this, &OpinionCommand::prepareIfIdle,
            Qt::QueuedConnection);
    connect(&investigation, &Investigation::savingFailed, this,
            [this](const Error &error) { m_terminal.say(m_phrases.error(error)); });
}

Result<void> OpinionCommand::readSecrets()
{
    m_apiKey = m_arguments.apiKeyFd ? readSecret(*m_arguments.apiKeyFd) : std::nullopt;
    if (m_arguments.apiKeyFd && !m_apiKey) {
        return failure(ErrorCode::Malformed, CliText::tr("--api-key-fd: no key could be read"));
    }
    return m_questions.readSecrets();
}

void OpinionCommand::start(const QVector<Node> &nodes)
{
    if (!m_settings.isValid() && !m_arguments.showsRequest) {
        abort(modelFailureText({ModelFailure::Reason::InvalidEndpoint, u"--model, --endpoint"_s}, m_phrases));
        return;
    }
    const auto access = openForAssistant(m_arguments, nodes, m_investigation, m_questions);
    if (!access) {
        abort(m_phrases.error(access.error()));
        return;
    }
    if (m_arguments.savesModel && m_settings.isValid()) {
        m_settings.save();
        if (m_apiKey) {
            m_keyring.write(m_settings.keyName(), *m_apiKey);
        }
    }
    m_access = *access;
    if (access->mayConnect) {
        m_investigation.collect(access->options);
    }
}

void OpinionCommand::prepareIfIdle()
{
    if (!m_access || m_investigation.isBusy()) {
        return;
    }
    const ToolAccess access = *std::exchange(m_access, {});
    if (m_investigation.currentCase().artifacts.isEmpty()) {
        conclude({});
        return;
    }
    const auto brief =
        briefJob(m_investigation, m_phrases.language(), !m_arguments.sendsRealNames, access.applications)();
    if (!brief) {
        conclude(m_phrases.error(brief.error()));
        return;
    }
    m_opinion = new SecondOpinion(m_investigation, access, m_settings, *brief, m_arguments.question, this);
    if (m_arguments.showsRequest) {
        m_terminal.print(QString::fromUtf8(escapeInvisible(m_opinion->request())) + u'\n');
        emit finished(ExitCode::NoProblems);
    } else if (m_arguments.sendsWithoutPrompt
               || (m_terminal.canAsk()
                   && m_terminal.confirm(
                       m_opinion->transcript()
                       + CliText::tr("Send this, and the results of up to %1 tool calls, to %2? (yes/no)")
                             .arg(m_settings.maxToolCalls)
                             .arg(m_settings.endpoint)))) {
        send();
    } else {
        abort(CliText::tr(
            "Nothing was sent. Review the request with --show-request, and confirm it with --send."));
    }
}

void OpinionCommand::send()
{
    connect(m_opinion, &SecondOpinion::toolCalled, this, [this](const QString &call) {
        if (!m_arguments.quiet) {
            m_terminal.say(CliText::tr("The model calls %1").arg(visibleLine(call)));
        }
    });
    connect(m_opinion, &SecondOpinion::proposed, this, [this](const QString &id) {
        m_terminal.say(CliText::tr("The model has proposed a change. To review it: %1")
                           .arg(fixCommandLine(m_arguments, u"apply"_s, id)));
    });
    connect(m_opinion, &SecondOpinion::answered, this, [this] { conclude({}); });
    connect(m_opinion, &SecondOpinion::failed, this,
            [this](const ModelFailure &why) { conclude(modelFailureText(why, m_phrases)); });
    if (m_apiKey) {
        m_opinion->start(*m_apiKey);
        return;
    }
    m_keyring.read(m_settings.keyName(), this,
                   [this](const std::optional<Secret> &key) { m_opinion->start(key.value_or(Secret())); });
}

void OpinionCommand::interrupt()
{
    m_access.reset();
    m_opinion ? m_opinion->stop() : m_investigation.cancel();
    emit finished(ExitCode::UsageOrInternal);
}

/// The diagnosis is printed and written even if the model failed.
void OpinionCommand::conclude(const QString &error)
{
    if (!m_arguments.outputs.printsReport()) {
        m_terminal.print(headlineLines(reportInput(), m_phrases));
        if (const auto answer = latestModelAnswer(m_investigation.currentCase()); answer && error.isEmpty()) {
            m_terminal.print(u'\n' + modelAnswerText(*answer, m_phrases) + u'\n');
        }
    }
    QStringList errors(error.isEmpty() ? 0 : 1, error);
    for (const Error &each :
         writeOutputs(m_arguments.outputs, reportInput(), m_investigation.plugins(), m_terminal, m_phrases)) {
        errors << m_phrases.error(each);
    }
    if (errors.isEmpty()) {
        emit finished(exitCodeFor(m_investigation.diagnosis(), m_arguments.failOn));
    } else {
        abort(errors.join(u'\n'));
    }
}

void OpinionCommand::abort(const QString &error)
{
    m_terminal.say(error);
    emit finished(ExitCode::UsageOrInternal);
}

} // namespace gordian
