// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a command of a remedy opens and runs, read from its text: root looks who can change it before it
// begins (script/ours.sh). Pure functions, any thread.

#include <QByteArray>
#include <QString>

namespace gordian {

/// Words separated by blanks, each after a letter: `r` a path that is read, with its wildcards; `k` the same
/// where it may be a client's kubeconfig; `x` an executable. One that does not exist on the node is harmless.
QByteArray neededBy(const QString &shell);

} // namespace gordian
