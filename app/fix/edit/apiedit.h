// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Plans a change to one field of an API object, as a JSON patch for kubectl. The patch tests the UID and the
// field's previous value, so the API server rejects it if either has changed since the plan (ADR 34). Only
// that field leaves the node. Pure functions, any thread.

#include "fix/plan.h"

namespace gordian {

/// A read-only command that prints the names in the first list of which `action` selects an item; empty if it
/// selects none. A patch knows items only by their positions.
QString apiItemsQueryOf(const Action &action);
/// `action`, with the position of that item in `output`. Errors: CannotEdit.
Result<Action> withItemResolved(Action action, const QByteArray &output);

/// The argument of kubectl's -o that prints the field which `action`, of the kind ApiEdit, changes.
QString apiOutputFormatOf(const Action &action);

/// A read-only command that prints what plannedApiEdit() needs. `action` is of the kind ApiEdit.
QString apiQueryOf(const Action &action);

/// The action as a command that saves the object and patches it, with a server-side dry run as its check, its
/// undo and a diff. Its risk names any controller that may overwrite the change. Errors: Malformed (`output`
/// is not that of the query), CannotEdit.
Result<PlannedAction> plannedApiEdit(const Action &action, const QByteArray &output);

} // namespace gordian
