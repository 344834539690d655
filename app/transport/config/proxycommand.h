// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// ProxyCommand of ssh_config(5). An ssh to a jump host is handled internally, with no child process; any
// other command runs after user approval. Any thread.

#include "core/connection.h"
#include "transport/childprocess.h"

#include <expected>

namespace gordian {

/// The jump host of `ssh ... -W %h:%p HOST` or `ssh ... HOST nc %h %p`; nullopt if the command does anything
/// else.
std::optional<Node> jumpHostOf(const QString &command);

/// Expands %h, %p and %r from `there`, and %n to `given`. nullopt if a name is not a plain shell word
/// (CVE-2023-51385), a token is unknown, or the user could not see the whole command.
std::optional<QString> expandedCommand(const QString &command, const Endpoint &there, const QString &given);

/// Cases and journals store commands with secrets redacted. Returns the original from `whole`, or the command
/// itself if unredacted; otherwise empty.
QString restorePasswords(const QString &command, const QStringList &whole);

/// A running proxy command, and its error output if it fails.
class RunningProxy {
public:
    /// Stops the previous command. The caller owns the socket.
    std::expected<int, ConnectFailure> start(const QString &commandLine);
    /// If the command printed a fatal error, reports that instead of an unresponsive server.
    ConnectFailure explained(ConnectFailure failure) const;

private:
    std::unique_ptr<ChildProcess> m_child;
};

} // namespace gordian
