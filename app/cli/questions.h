// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Handles connection prompts through the terminal or with input from file descriptors. Owned by a command
// that connects to nodes; lives on the main thread.

#include "cli/options/arguments.h"
#include "cli/suppliedsecrets.h"
#include "cli/terminal.h"
#include "session/investigation.h"

#include <QObject>

namespace gordian {

class Questions : public QObject {
    Q_OBJECT

public:
    Questions(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
              QObject *parent = nullptr);

    /// Reads --password-fd and similar options.
    Result<void> readSecrets();
    /// With the privileges set by --no-sudo, --ask-sudo and --sudo-password-fd.
    CollectOptions collectOptions() const;

private:
    void askHostKeys();
    void askSecret();
    /// The endpoint of this node, once its route is planned.
    std::optional<Endpoint> machineOf(const QString &node) const;
    std::optional<Secret> secretFor(const SecretRequest &request, const SecretPrompt &prompt);

    const Arguments &m_arguments;
    Investigation &m_investigation;
    Terminal &m_terminal;
    SuppliedSecrets m_given;
};

} // namespace gordian
