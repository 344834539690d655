// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a piece of shell may execute, read from its text. The node checks these names before root runs the
// text (script/executables.sh). Pure functions, any thread.

#include <QStringList>

namespace gordian {

/// Names and absolute paths (with wildcards and places such as "{path.programs}") in command position, and
/// the arguments of commands that start others, such as `timeout`. Sorted. It errs toward too many: a name
/// that is no executable is not found on the node. A name built at run time needs `requires NAME`.
QStringList executablesIn(const QString &shell);

/// Whether it may start a Kubernetes client, which runs the credential plugins of its kubeconfig.
bool loadsKubeconfig(const QString &shell);

} // namespace gordian
