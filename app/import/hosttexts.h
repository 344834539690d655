// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Attributes text to hosts, by content (journal host name, prompt, heading, Ansible and pdsh output prefixes)
// or by directory and file names. Pure functions; any thread.

#include <QByteArray>
#include <QString>
#include <QStringList>
#include <QVector>

namespace gordian {

/// Consecutive lines of one machine.
struct HostText {
    enum class HostSource { Nowhere, Journal, Prompt, Heading };

    QString host; ///< empty: unknown
    HostSource by = HostSource::Nowhere;
    QByteArray text; ///< without pdsh line prefixes
};

QVector<HostText> splitByHost(const QByteArray &text);

/// Strips the domain: journals and prompts use different forms. Addresses are unchanged.
QString shortHostName(const QString &host);

/// Host derived from a file path.
struct HostLocation {
    QString host; ///< empty: unknown
    QString root; ///< directory that maps to the host's "/", with trailing slash
};

/// One result per path (relative, with slashes). A directory belongs to a host if it holds copies of its
/// files ("etc/") or its command output ("systemctl-status-kubelet.txt"); a file name counts if another
/// differs from it only in the host.
QVector<HostLocation> hostLocations(const QStringList &paths);

} // namespace gordian
