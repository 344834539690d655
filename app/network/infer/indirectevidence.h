// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Locates a drop from counters and differences between nodes, where a walk finds no obstacle. Private to this
// module.

#include "network/infer/packetwalk.h"

namespace gordian::network {

using Drop = std::optional<NetworkDrop>;

Drop firstDrop(std::initializer_list<Drop> drops);
/// By counters alone, for the packets and datapaths that a walk does not cover.
Drop countedDrop(const Walk &walk);
/// An error counter of the kernel that grew with the test packets.
Drop kernelDrop(const Walk &walk);
/// A setting on the path that all other nodes, or all other pods, have at one other value.
Drop differenceDrop(const Walk &walk);
/// A rule that drops invalid packets only enforces the verdict of connection tracking.
Drop conntrackDrop(const Walk &walk, const Drop &counted, const Drop &difference);

} // namespace gordian::network
