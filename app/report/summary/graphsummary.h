// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Words the dependency graph of a diagnosis in one language. Pure; any thread.

#include "drawing/graphcontent.h"
#include "report/summary/componentstate.h"

namespace gordian {

/// `nodeNames`: by node id. Names are made visible, not escaped.
GraphContent graphContent(const Diagnosis &diagnosis, const QHash<QString, QString> &nodeNames,
                          const Phrases &phrases);

} // namespace gordian
