// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The command line of ssh(1): as people copy it, as inventories hold parts of it, and as a ProxyCommand runs
// it. Pure; any thread.

#include "core/node.h"

#include <tl/expected.hpp>

#include <QStringList>

#include <optional>

namespace gordian {

struct SshLine {
    /// Account, port, first key and jump hosts in their own fields, all else that matters in sshOptions. Its
    /// host is empty where the line names none.
    Node node;
    QString forward; ///< -W
    QStringList command; ///< to be run there
};

/// `words` follow "ssh". What `known` says counts before them. The error is the first option that cannot be
/// followed, without its value, which may hold a password; empty where a word is no machine.
tl::expected<SshLine, QString> readSshLine(const QStringList &words, const Node &known = {});

/// Jump hosts or a command were named with it, or that there are none.
bool hasWay(const Node &node);

/// Parted as a shell would, which is how Ansible does it (Python's shlex); nothing where a quote is not
/// closed. On Windows a backslash before a letter stays: it is part of a path.
std::optional<QStringList> shellWords(const QString &text);
/// The reverse.
QString shellLine(const QStringList &words);

} // namespace gordian
