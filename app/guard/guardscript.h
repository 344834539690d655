// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The files in script/, shared by the collection script and the fix script on a node. Pure functions, any
// thread.

#include <QByteArray>

namespace gordian {

/// A file in script/, verbatim.
QByteArray guardText(const char *name);
/// script/trust.sh and script/executables.sh: ownership and mode checks of paths and programs.
QByteArray trustShell();

} // namespace gordian
