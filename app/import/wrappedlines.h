// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Log records wrapped at a fixed width by a window, email or screenshot. Pure functions; any thread.

#include <QByteArray>
#include <QList>

namespace gordian {

/// Rejoins each record, but only if the widths indicate wrapping: text below a record that would have fit on
/// its line is left alone.
void joinWrapped(QList<QByteArray> &lines);

} // namespace gordian
