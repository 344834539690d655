// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Extracts the paths and programs that a fix command mentions, so that it is refused before its first change
// (script/ownership.sh). Pure functions, any thread.

#include <QByteArray>
#include <QString>

namespace gordian {

/// Space-separated words, each with a prefix: `r` a path that is read, with its wildcards; `k` the same, but
/// possibly a client kubeconfig; `x` a word that may name a program; `p` a path that may be one. Entries that
/// do not exist on the node are harmless.
QByteArray neededBy(const QString &shell);

} // namespace gordian
