// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The ssh_config(5) subset Gordian supports. libssh's parser neither reports skipped lines nor exposes a
// host's jump chain. Value type, any thread.

#include "core/result.h"
#include "core/system.h"
#include "transport/config/sshrules.h"

#include <QHash>
#include <QStringList>
#include <QVector>

#include <optional>

namespace gordian {

/// A skipped or rejected setting and its location; explains why a host is unreachable.
struct SshConfigNote {
    QString file;
    int line = 0;
    QString text; ///< "Match exec", "KnownHostsCommand /usr/bin/keys", ...

    friend bool operator==(const SshConfigNote &, const SshConfigNote &) = default;
};

/// Settings for one host; empty or absent means unset.
struct SshHostConfig {
    QString hostName;
    QString user;
    quint16 port = 0;
    QStringList identityFiles; ///< tokens, ~ expanded; lone "none" is kept
    std::optional<bool> identitiesOnly;
    QString identityAgent;
    QStringList certificateFiles;
    QString proxyJump; ///< "none" is kept so callers see it was set
    QString proxyCommand;
    QStringList userKnownHostsFiles; ///< lone "none" is kept: no file, not the defaults
    QStringList globalKnownHostsFiles; ///< likewise
    QString hostKeyAlias;
    std::optional<bool> hashKnownHosts;
    int connectTimeout = 0;
    int serverAliveInterval = 0;
    QString tag;
    QString ignoreUnknown;
    std::optional<bool> canonicalizes; ///< CanonicalizeHostname
    QStringList canonicalDomains;
    std::optional<int> maxDots; ///< CanonicalizeMaxDots
    SshRules rules;
    /// A setting that can be neither ignored nor applied: do not connect to the host.
    std::optional<SshConfigNote> refused;
    QStringList ignored; ///< untrusted settings that were not applied (transport/config/untrustedsettings.h)

    friend bool operator==(const SshHostConfig &, const SshHostConfig &) = default;
};

/// Prefix of a comment in Node::sshOptions naming an inventory setting that was not applied.
inline constexpr QLatin1String kIgnoredComment("# ignored: ");

class SshConfig {
public:
    /// In order; the first value wins. Includes in `~/.ssh` files are relative to that directory, others to
    /// /etc/ssh. Like OpenSSH, fails on include cycles and on files writable by others.
    static Result<SshConfig> read(const QStringList &files);

    /// Skips Includes. Also fails (Malformed) unless `file` is a regular file with a Host or Match line.
    static Result<SshConfig> readUntrusted(const QString &file);

    /// A copy with untrusted `lines` prepended, as with `ssh -o`.
    SshConfig after(const QStringList &lines) const;

    /// `host` and `user` as entered; an empty user means the local account. `decided`: lowercase keywords of
    /// other settings the user supplied, which override the files.
    SshHostConfig lookup(const QString &host, const QString &user, const QStringList &decided = {}) const;
    /// Unique non-pattern names from `Host` lines, in order.
    QStringList hostNames() const;
    const QVector<SshConfigNote> &notes() const { return m_notes; }

    struct Criterion {
        enum class Kind {
            Host,
            MatchHost,
            OriginalHost,
            User,
            LocalUser,
            Tagged,
            Final, ///< matches after the first pass
            Undecidable, ///< needs an external command or an unsupported criterion
        };
        Kind kind = Kind::Host;
        bool negated = false;
        QStringList patterns;
    };
    struct Setting {
        QString keyword; ///< lower case
        QStringList arguments;
        QVector<int> blocks; ///< all of these must match: its own block and those around its Include
        SshConfigNote place; ///< the verbatim line
        bool isBroken = false; ///< fatal in OpenSSH for any host
        bool isUntrusted = false;
    };

private:
    friend class SshConfigReader;
    friend class SshLookup;
    QVector<QVector<Criterion>> m_blocks;
    QVector<Setting> m_settings;
    QVector<SshConfigNote> m_notes;
    bool m_isUntrusted = false;
};

/// Non-pattern host names in `path` (empty: ~/.ssh/config), for the inventory.
QStringList configuredHosts(const QString &path = {});
/// Expands "~" and "~/...".
QString expandHome(const QString &path);

} // namespace gordian
