// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Keeps what people type out of core dumps. Called once, by whoever starts a program; any thread.

namespace gordian {

/// From now on the kernel writes no memory of this program to a disk, and no other program of the account may
/// attach to it. A debugger that starts the program itself still works. That is Linux; macOS keeps the first
/// promise alone, Windows neither.
void keepMemoryPrivate();

} // namespace gordian
