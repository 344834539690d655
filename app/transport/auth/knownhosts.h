// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// known_hosts files (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT): each host's keys and their lines. libssh's parser
// supports neither markers nor line numbers. A plain value; any thread.

#include "core/connection.h"
#include "core/result.h"

#include <QStringList>
#include <QVector>

namespace gordian {

struct KnownHostEntry {
    enum class Marker { None, CertAuthority, Revoked, Unknown };

    Marker marker = Marker::None;
    QStringList patterns; ///< empty when hashed
    QByteArray salt; ///< hashed entries
    QByteArray hash;
    HostKey key;
    QString file;
    int line = 0;

    bool matches(const QString &hostId) const;
};

struct HostKeyVerdict {
    enum class Kind {
        Trusted,
        Unknown,
        Changed, ///< known host, but with different keys
        Revoked,
        CertificateOnly, ///< the host is known only through a CA
    };
    Kind kind = Kind::Unknown;
    KnownHostEntry entry; ///< deciding entry, unless Unknown
};

class KnownHosts {
public:
    /// Missing files are treated as empty.
    static Result<KnownHosts> read(const QStringList &files);
    static KnownHosts parse(const QByteArray &text, const QString &file);

    HostKeyVerdict check(const QString &hostId, const HostKey &offered) const;
    /// The host's known key types, to be requested first.
    QStringList keyTypes(const QString &hostId) const;

    /// CAs that may certify a host with one of these names.
    QVector<KnownHostEntry> authorities(const QStringList &hostIds) const;

    const QVector<KnownHostEntry> &entries() const { return m_entries; }

private:
    QVector<KnownHostEntry> m_entries;
};

/// The host's name in known_hosts: "host", or "[host]:port" if not port 22.
QString knownHostId(const QString &host, quint16 port);
enum class HostNames { Plain, Hashed };
/// Appends a line in one write; creates the file (0600) and its directory (0700).
Result<void> rememberHostKey(const QString &file, const QString &hostId, const HostKey &key, HostNames names);
/// From the wire format; empty type when it is not a key.
HostKey hostKeyFromBlob(const QByteArray &blob);

} // namespace gordian
