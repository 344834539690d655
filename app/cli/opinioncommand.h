// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `second-opinion`: diagnoses, shows what would be sent, and asks the user's model. Owned by main(); lives on
// the main thread. The answer never changes the exit code.

#include "assistant/secondopinion.h"
#include "cli/questions.h"
#include "session/secretstore.h"

namespace gordian {

class OpinionCommand : public QObject {
    Q_OBJECT

public:
    OpinionCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                   const Phrases &phrases);

    Result<void> readSecrets();
    void start(const QVector<Node> &nodes);
    void interrupt();

signals:
    void finished(gordian::ExitCode code);

private:
    ReportInput input() const;
    void prepareIfIdle();
    void send();
    void conclude(const QString &error);
    void abort(const QString &error);

    const Arguments &m_arguments;
    Investigation &m_investigation;
    Terminal &m_terminal;
    const Phrases &m_phrases;
    Questions m_questions;
    ModelSettings m_settings = ModelSettings::load();
    std::optional<Secret> m_apiKey;
    KeyringSecretStore m_keyring;
    std::optional<ToolAccess> m_access; ///< while waiting for the diagnosis
    SecondOpinion *m_opinion = nullptr; ///< a child
};

} // namespace gordian
