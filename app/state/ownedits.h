// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Tells the changes that Gordian's fixes made from those of anyone else. Pure; any thread.

#include "core/case.h"
#include "core/statechange.h"

namespace gordian {

/// The steps of `run` that changed something and were not rolled back. `nodes` has the Node::id for each
/// step; without it, all ran on the node of the record.
QVector<OwnEdit> ownEditsOf(const FixRunRecord &run, const QStringList &nodes = {});

/// Those that the case has from journals and from its own fix records, the latest first.
QVector<OwnEdit> ownEditsOf(const Case &investigated);

/// Whether `edit` made `change`, whose time of modification must be set if it is known.
bool isMadeBy(const AssessedChange &change, const OwnEdit &edit);

} // namespace gordian
