// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// GUI additions to the graph content shared with the reports. Plain values; any thread.

#include "core/overallhealth.h"
#include "drawing/graphcontent.h"

namespace gordian::ui {

/// Names that the diagnosis itself does not carry.
struct GraphNames {
    QHash<QString, QString> nodes; ///< node id -> display name
};

} // namespace gordian::ui
