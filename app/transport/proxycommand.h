// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// ProxyCommand of ssh_config(5). One that is ssh to a jump host is understood, and no program runs; any other
// is run once the person has agreed to it. Any thread.

#include "core/connection.h"
#include "transport/childprocess.h"

#include <tl/expected.hpp>

namespace gordian {

/// The jump host of `ssh ... -W %h:%p HOST` and of `ssh ... HOST nc %h %p`; nothing: the command does more,
/// or else.
std::optional<Node> jumpHostOf(const QString &command);

/// With %h, %p and %r of `there`, and %n for `given`. Nothing: a name would be more than a word to a shell
/// (CVE-2023-51385), a token is none of these, or a person could not see all of it.
std::optional<QString> filledCommand(const QString &command, const Endpoint &there, const QString &given);

/// Cases and journals keep a command without its secrets. The one of `whole` that it was made from, or itself
/// where nothing was taken out; empty: neither.
QString withPasswordsBack(const QString &command, const QStringList &whole);

/// A command that runs, and what it said when it did not lead anywhere.
class RunningProxy {
public:
    /// Ends the one before. A socket to it, which the caller owns.
    tl::expected<int, ConnectFailure> start(const QString &commandLine);
    /// Its last words, if it has any, make a server that did not answer a command that failed.
    ConnectFailure explained(ConnectFailure failure) const;

private:
    std::unique_ptr<ChildProcess> m_child;
};

} // namespace gordian
