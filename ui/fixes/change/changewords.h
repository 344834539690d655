// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the change editor calls kinds and operations, and a change as a command. Any thread.

#include "core/case.h"
#include "core/fixing/change.h"

namespace gordian::ui {

QString kindTitle(ObjectKind kind);
QString operationTitle(ObjectKind kind, Operation operation);
/// An example of a name, or of the values that are allowed; may be empty.
QString nameHint(ObjectKind kind);
QString valueHint(ObjectKind kind, Operation operation);

/// Why the window cannot change anything on `node`, or in the API if that is empty; empty if it can.
QString unchangeableReason(const Case &shown, const QString &node);
/// The `gordianctl change` that makes it.
QString commandFor(const Change &change, const Case &shown);

/// The same replacement of a whole text, with only as much of it as shows where the edit is.
Change narrowed(Change replacement);

} // namespace gordian::ui
