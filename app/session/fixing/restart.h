// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Models a user-requested restart as a fix, so it is previewed, journaled and verified like any other. Pure
// function, any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "knowledge/knowledgebase.h"

#include <optional>

namespace gordian {

struct Restart {
    CauseVerdict reason; ///< explains what is wrong with the component
    Fix fix; ///< one action, no description
};

/// nullopt: on that node the component is neither a unit nor a static pod.
std::optional<Restart> restartOf(const NodeRecord &record, const QString &component,
                                 const Diagnosis &diagnosis, const KnowledgeBase &knowledge);

} // namespace gordian
