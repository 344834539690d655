// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds probes that would read secrets from a node (private keys, tokens, kubeconfigs with embedded
// credentials) or leave something behind on it. The script helpers (`show`, `certs`) filter at run time;
// everything else is checked statically here. Plain function, any thread.

#include <QString>
#include <QStringList>

namespace gordian {

/// The kind of secret stored at that path; empty if none is known.
QString secretIn(const QString &path);

/// One error message per command that reads data that must stay on the node.
QStringList forbiddenReads(const QString &run);

/// One error message per command that reads a file whose name comes from data on the node.
QStringList uncheckedReads(const QString &run);

/// One error message per unvalidated variable in $(( )): bash, which is sh on RHEL and SUSE, runs commands in
/// array subscripts there. https://www.gnu.org/software/bash/manual/html_node/Arrays.html
QStringList uncheckedNumbers(const QString &run);

/// One error message per command that would write to the node's disk by default.
QStringList forbiddenWrites(const QString &run);

/// One error message per command that obviously changes the node, which a probe must not do. Catches
/// accidents, not hidden changes.
QStringList mutatingCommands(const QString &run);

/// One error message per file size test under /proc or /sys: the size is always 0 there (proc(5)), so it is
/// never true on a node, even if it is in a test directory.
QStringList pseudoFileSizeTests(const QString &run);

} // namespace gordian
