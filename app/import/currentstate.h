// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the parts of a pasted text that do not show the node as it is now. Pure function, any thread.

#include <QByteArrayList>
#include <QVector>

namespace gordian {

/// For each line, false if it is part of a printed default or backup, of a quoted example, or of the status
/// of a unit that a later command started. A line for which `isLog` holds ends a default, backup or example.
QVector<bool> showsCurrentState(const QByteArrayList &lines, bool (*isLog)(const QByteArray &));

} // namespace gordian
