// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A recorded node that can be reached by real SSH on 127.0.0.1: try Gordian without a cluster. Only a key
// made for this run opens it. It starts broken, and can be mended. Lives on its owner's thread; destroying it
// ends all sessions and removes what it unpacked.

#include "core/node.h"
#include "core/result.h"
#include "transport/transportfactory.h"

#include <QDateTime>

#include <functional>
#include <memory>

namespace gordian {

/// Whether this is a demo node, of this run of the program or of an earlier one.
inline bool isDemo(const Node &node)
{
    return node.origin == NodeOrigin::Recorded && node.via == Via::Ssh
        && node.endpoint.host == QLatin1String("127.0.0.1");
}

class DemoNode {
public:
    /// Called on any thread.
    using Clock = std::function<QDateTime()>;

    /// Whenever somebody signs in, it shows the moment that `clock` tells.
    explicit DemoNode(Clock clock = &QDateTime::currentDateTimeUtc);
    ~DemoNode();

    /// It is played by GNU's and Linux's own tools. Elsewhere a case that was collected from it comes with
    /// the program, to be opened in its place: this is its path. Empty on Linux.
    static QString recordedCase();

    /// Where it listens. `recording` is a folder or resource; empty: the built-in story.
    Result<Endpoint> start(const QString &source = {});

    /// The node to add to a case.
    Node node() const;
    /// How to get there: its own known_hosts file and identity, nothing of the user's.
    SshSettings settings() const;
    /// "[127.0.0.1]:40022 ssh-ed25519 AAAA..."
    QByteArray knownHostsLine() const;
    /// What sessions asked for that the recording does not hold.
    QStringList unanswered() const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
