// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// `second-opinion`: diagnoses, shows what would be sent, and asks the user's model. Owned by main(); lives on
// the main thread. The answer never changes the exit code.

#include "assistant/secondopinion.h"
#include "cli/commands/nodecommand.h"
#include "session/secretstore.h"

namespace gordian {

class OpinionCommand : public NodeCommand {
    Q_OBJECT

public:
    OpinionCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                   const Phrases &phrases);

    Result<void> readSecrets() override;
    void start(const QVector<Node> &nodes) override;
    void interrupt() override;

private:
    void prepareIfIdle();
    void send();
    void conclude(const QString &error);
    void abort(const QString &error);

    ModelSettings m_settings = ModelSettings::load();
    std::optional<Secret> m_apiKey;
    KeyringSecretStore m_keyring;
    std::optional<ToolAccess> m_access; ///< while waiting for the diagnosis
    SecondOpinion *m_opinion = nullptr; ///< a child
};

} // namespace gordian
