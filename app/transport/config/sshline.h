// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses ssh(1) command lines: pasted by users, stored in part in inventories, or run by a ProxyCommand.
// Pure; any thread.

#include "core/node.h"
#include "core/text/shellquote.h"

#include <expected>

#include <QStringList>

#include <optional>

namespace gordian {

struct SshLine {
    /// User, port, first key and jump hosts have their own fields; other relevant options go in sshOptions.
    /// The host is empty if none is given.
    Node node;
    QString forward; ///< -W
    QStringList command; ///< remote command
};

/// `words` follow "ssh". Values in `known` take precedence. The error is the first unsupported option,
/// without its value, which may contain a password; empty for an invalid destination.
std::expected<SshLine, QString> readSshLine(const QStringList &words, const Node &known = {});

/// Whether jump hosts, a command or an explicit "none" are set.
bool hasProxyRoute(const Node &node);

/// Splits like a shell, as Ansible does (Python's shlex); nullopt on an unclosed quote. On Windows a
/// backslash before a letter is kept as part of a path.
std::optional<QStringList> shellWords(const QString &text);

} // namespace gordian
