// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lints fixes for privilege escalation on the node. Root must not use paths writable by unprivileged
// accounts, run code from outside the pack, expose credentials, or mistake an arbitrary process for a
// component. Static check; fix/script/ownership.sh checks again on the node. Plain functions, any thread.

#include "knowledge/expression.h"

#include <QString>
#include <QStringList>

namespace gordian {

/// Errors in a command, its rollback, its check or a verification, one sentence each.
QStringList rootShellErrors(const QString &shell);

/// The error for a path that is edited, created, moved aside or backed up; or empty.
QString unsafePathError(const QString &path);

/// Error if one of `conditions` can fill {subject} in `text` with an unprivileged account's file name.
QString subjectError(const QString &text, const QVector<ExpressionPtr> &conditions);

} // namespace gordian
