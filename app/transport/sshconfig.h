// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// ssh_config(5), as far as Gordian follows it. libssh's own reader neither tells what it passes over nor can
// be asked for one host's jump chain. A plain value, any thread.

#include "core/result.h"
#include "core/system.h"
#include "transport/sshrules.h"

#include <QHash>
#include <QStringList>
#include <QVector>

#include <optional>

namespace gordian {

/// What a reader passed over or refuses, and where: to explain why a host is not reached.
struct SshConfigNote {
    QString file;
    int line = 0;
    QString text; ///< "Match exec", "KnownHostsCommand /usr/bin/keys", ...

    friend bool operator==(const SshConfigNote &, const SshConfigNote &) = default;
};

/// What the config says of one host; empty or absent: nothing.
struct SshHostConfig {
    QString hostName;
    QString user;
    quint16 port = 0;
    QStringList identityFiles; ///< tokens and ~ filled in; "none" alone stays
    std::optional<bool> identitiesOnly;
    QString identityAgent;
    QStringList certificateFiles;
    QString proxyJump; ///< "none" stays, so that a caller sees it was said
    QString proxyCommand;
    QStringList userKnownHostsFiles; ///< "none" alone stays: no file, not the usual ones
    QStringList globalKnownHostsFiles; ///< likewise
    QString hostKeyAlias;
    std::optional<bool> hashKnownHosts;
    int connectTimeout = 0;
    int serverAliveInterval = 0;
    QString tag;
    QString ignoreUnknown;
    std::optional<bool> canonicalizes; ///< CanonicalizeHostname
    QStringList canonicalDomains;
    std::optional<int> mostDots; ///< CanonicalizeMaxDots
    SshRules rules;
    /// Not to be passed over, and not to be obeyed either: the host is not to be connected to.
    std::optional<SshConfigNote> refused;
    QStringList ignored; ///< untrusted settings that were not applied (transport/foreignway.h)

    friend bool operator==(const SshHostConfig &, const SshHostConfig &) = default;
};

/// Starts a comment in Node::sshOptions that names something the node's inventory asked for and did not get.
inline constexpr QLatin1String kIgnoredComment("# ignored: ");

class SshConfig {
public:
    /// In order; the first value wins. Includes of `~/.ssh` files are relative to that folder, others to
    /// /etc/ssh. Fails where OpenSSH ends, too: at includes that go round, and at files that others may
    /// write.
    static Result<SshConfig> read(const QStringList &files);

    /// Follows no Include. Also fails (Malformed) unless `file` is a regular file with a Host or Match line.
    static Result<SshConfig> readUntrusted(const QString &file);

    /// The same with untrusted `lines` before all else, as `ssh -o` has them.
    SshConfig after(const QStringList &lines) const;

    /// `host` and `user` as the person gave them; an empty user is the local account. `decided`: keywords, in
    /// lower case, of what the person gave besides, so that it does not matter what the files say of them.
    SshHostConfig lookup(const QString &host, const QString &user, const QStringList &decided = {}) const;
    /// Names of `Host` lines that are no patterns, each once, in order.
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
            Final, ///< holds once everything has been read a first time
            Undecidable, ///< only a program could tell, or a question that Gordian does not answer
        };
        Kind kind = Kind::Host;
        bool negated = false;
        QStringList patterns;
    };
    struct Setting {
        QString keyword; ///< lower case
        QStringList arguments;
        QVector<int> blocks; ///< all of these must match: its own block and those around its Include
        SshConfigNote place; ///< the line as it stands
        bool isBroken = false; ///< OpenSSH ends here, whichever host is asked for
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

/// Host names of `path` (empty: ~/.ssh/config) that are no patterns; an inventory lists them.
QStringList configuredHosts(const QString &path = {});
/// "~" and "~/..." filled in.
QString expandHome(const QString &path);

} // namespace gordian
