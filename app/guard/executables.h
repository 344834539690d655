// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a shell snippet mentions. The node decides what may run when it resolves a command
// (script/searchpath.sh); these lists cover what does not go through PATH, and let a fix be refused before it
// starts. None of them tells commands from arguments. Pure functions, any thread.

#include <QStringList>

namespace gordian {

/// Every word outside comments that could be a program's name, and the programs that kubeadm starts. Sorted.
QStringList namesIn(const QString &shell);

/// Absolute paths outside comments, /etc and the kernel's file systems, without those that contain wildcards
/// or variables. They may start with a placeholder, such as "{path.programs}". Sorted.
QStringList literalPathsIn(const QString &shell);

/// Whether it may start a Kubernetes client, which runs the credential plugins of its kubeconfig.
bool loadsKubeconfig(const QString &shell);

/// The kubeconfig files of such a client, in the form of referencedPaths(); empty if there is no client.
QStringList kubeconfigsOf(const QString &shell);

} // namespace gordian
