// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the actions of a fix or a recovery do to the control plane of a node (core/plannedchange.h). Derived
// from the actions, so that no fix or recovery can omit a precondition. Pure functions, any thread.

#include "core/fixing/fix.h"
#include "core/plannedchange.h"

namespace gordian {

/// Sorted. Includes what the fix declares in `interrupts`.
QStringList disruptionsOf(const Fix &fix);

/// Sorted. Follows the calls of `command` into the functions of `script`. A function that stops, starts or
/// writes by other means than systemctl and kubeadm says so with a line such as `: disrupts etcd-write`.
QStringList disruptionsOf(const QString &command, const QString &script, const Distribution &distribution);

} // namespace gordian
