// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "knowledge/knowledgebase.h"

namespace gordian {

/// The probe whose output has that of `command`, as a person would type it on a node of that distribution,
/// perhaps with a `grep` after it. Null if there is none. Points into `knowledge`. Pure; any thread.
const Probe *probeOfCommand(const QString &command, const QString &distribution,
                            const KnowledgeBase &knowledge);

} // namespace gordian
