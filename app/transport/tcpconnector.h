// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Resolves a name and connects to one of its addresses, distinguishing unknown name, connection refused,
// network unreachable and timeout. Runs on a worker thread, blocks only in poll(), returns immediately on
// cancel.

#include "core/connection.h"
#include "transport/sshcontrol.h"

#include <expected>

#include <QDeadlineTimer>

#include <functional>

namespace gordian {

/// A connected, non-blocking socket without Nagle's delay. The failure has its layer and detail only.
/// `connecting` is called once the name is resolved.
std::expected<int, ConnectFailure> connectTcp(SshControl &control, const QString &host, quint16 port,
                                              const QDeadlineTimer &deadline,
                                              const std::function<void()> &connecting);

} // namespace gordian
