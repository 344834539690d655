// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What tells a list of machines from other text: whatever is taken for a machine's name is sent to a name
// server. Any thread.

#include "core/error.h"
#include "core/node.h"

namespace gordian {

/// More than kMostNodes are named by `line`.
Error tooManyNodes(int line);

/// An address, or letters, digits, dots, hyphens and underscores.
bool isHostName(const QString &name);

/// This machine, or everybody: loopback, link-local, multicast and what hosts(5) keeps beside them.
bool isNobodysAddress(const QString &host);

/// Nothing in it tells of a machine: no account, port, digit or domain, nor what machines are called after.
bool couldBeAWord(const Endpoint &endpoint);

/// False: one of the names could as well be a password or another word of a file that is no list.
bool areSurelyMachines(const QVector<Node> &nodes);

} // namespace gordian
