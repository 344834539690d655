// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Tables that name machines: what `kubectl get nodes` prints, and hosts(5). Pure; any thread.

#include "core/node.h"

#include <optional>

namespace gordian {

/// Nothing: it is no row of either. Empty: a heading, the command above it, the prompt below, or an address
/// that is nobody's.
std::optional<QVector<Node>> nodesOfRow(const QString &line);

/// Nothing but rows of either, and with addresses. Without them `kubectl get nodes` is more likely shown as a
/// symptom.
bool isTableOfAddresses(const QString &text);

} // namespace gordian
