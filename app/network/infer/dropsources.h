// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the lines of a node's own output that show a located drop. Private to this module.

#include "network/networkresults.h"

namespace gordian::network {

/// Sets NetworkDrop::sources and isQuotation. The locator both quotes rules and composes text, and only the
/// output of the node can tell which it did.
void addSources(NetworkResults &results, const Case &investigated);

} // namespace gordian::network
