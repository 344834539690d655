// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pending user prompts from all connections of a case: the GUI and the terminal display and respond to these
// two queues. Owned by Investigation, lives on its thread.

#include "session/hostkeyqueue.h"
#include "session/secretqueue.h"

#include <functional>

namespace gordian {

struct PendingQuestions : AuthPrompter {
    void ask(const HostKeyQuestion &question) override { hostKeys.ask(question); }
    void ask(const SecretQuestion &question) override { secrets.ask(question); }
    bool isEmpty() const { return secrets.front() == nullptr && hostKeys.pending().isEmpty(); }
    /// The node disconnected: drops its prompts.
    void forgetNode(const QString &node)
    {
        secrets.forgetNode(node);
        hostKeys.forgetNode(node);
    }

    /// Calls `handle` from the event loop whenever a prompt is waiting, for as long as `receiver` exists. For
    /// work in the background, which gives up instead of asking.
    void whenAsked(QObject *receiver, const std::function<void()> &handle)
    {
        const auto check = [this, handle] {
            if (!isEmpty()) {
                handle();
            }
        };
        QObject::connect(&secrets, &SecretQueue::frontChanged, receiver, check, Qt::QueuedConnection);
        QObject::connect(&hostKeys, &HostKeyQueue::pendingChanged, receiver, check, Qt::QueuedConnection);
    }

    HostKeyQueue hostKeys;
    SecretQueue secrets;
};

} // namespace gordian
