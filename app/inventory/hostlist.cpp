// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/hostlist.h"

#include "core/privatefile.h"
#include "inventory/inventory.h"
#include "transport/auth/knownhosts.h"
#include "transport/config/sshconfig.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QHostAddress>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxHostNameLength = 253; // RFC 1035, 2.3.4, in dotted form
constexpr qsizetype kMaxAbbrevLength = 3; // cp1, lb, w12
constexpr qsizetype kMaxComparisons = 1'000'000; // against known_hosts (names may be hashed): about a second

/// "worker-02" -> "worker": the common stem of numbered hosts.
QString stemOf(const QString &name)
{
    static const QRegularExpression number(QStringLiteral("[-_]?[0-9]++$"));
    return QString(name).remove(number);
}

/// An address, or a name with a domain or user. A port does not count: "admin:12345".
bool isFullySpecified(const Endpoint &endpoint)
{
    static const QRegularExpression domain(QStringLiteral("\\.[a-z][a-z-]*+\\.?$"),
                                           QRegularExpression::CaseInsensitiveOption);
    return !endpoint.user.isEmpty() || domain.match(endpoint.host).hasMatch()
        || (endpoint.host.contains(QRegularExpression(QStringLiteral("[.:]")))
            && !QHostAddress(endpoint.host).isNull());
}

/// k8s-master-1, worker02, prod-db: each part is a typical host name word or a number.
bool hasOnlyHostTerms(const QString &name)
{
    static const QRegularExpression form(
        QStringLiteral("^(?:(?:control|plane|controlplane|cp|master|main|worker|node|minion|agent|etcd|kube|"
                       "kubernetes|k8s|k3s|"
                       "server|srv|host|localhost|vm|machine|db|lb|gw|gateway|haproxy|proxy|bastion|jump|"
                       "infra|ingress|storage|"
                       "compute|gpu|web|app|api|cluster|prod|production|stage|staging|test|dev|lab|ip)?[0-9]*"
                       "+(?:[-_]|$))++$"));
    return form.match(name.toLower()).hasMatch();
}

/// Initials count too: they are not passwords.
bool looksLikeHostName(const QString &name)
{
    return name.at(0).isLetter() && (name.size() <= kMaxAbbrevLength || hasOnlyHostTerms(name));
}

/// Host names this machine already knows.
class LocallyKnownHosts {
public:
    bool include(const QString &name)
    {
        if (m_names.isEmpty()) {
            read();
        }
        const auto &entries = m_hosts.entries();
        m_comparisons += entries.size();
        return m_names.contains(name)
            || (m_comparisons < kMaxComparisons
                && std::any_of(entries.cbegin(), entries.cend(),
                               [&](const KnownHostEntry &entry) { return entry.matches(name); }));
    }

private:
    void read()
    {
        const QStringList configured = configuredHosts();
        m_names = QSet<QString>(configured.cbegin(), configured.cend());
        m_names.insert(QStringLiteral("localhost"));
        QFile hosts(hostsFile());
        const QByteArray text = hosts.open(QIODevice::ReadOnly) ? hosts.readAll() : QByteArray();
        for (const QByteArray &line : text.split('\n')) {
            for (const QByteArray &word : line.split('#').first().simplified().split(' ')) {
                m_names.insert(QString::fromUtf8(word));
            }
        }
        m_hosts = KnownHosts::read({QDir::homePath() + QStringLiteral("/.ssh/known_hosts"),
                                    systemSshDirectory() + QStringLiteral("/ssh_known_hosts")})
                      .value_or(KnownHosts());
    }

    QSet<QString> m_names;
    KnownHosts m_hosts;
    qsizetype m_comparisons = 0;
};

} // namespace

Error tooManyNodes(int line)
{
    Error error = tooLarge({}, QStringLiteral("nodes"), kMaxNodes);
    error.context.insert(QStringLiteral("line"), QString::number(line));
    return error;
}

bool isHostName(const QString &name)
{
    static const QRegularExpression form(QStringLiteral("^[\\w](?:[\\w.-]*+(?<![.-]))?\\.?$"),
                                         QRegularExpression::UseUnicodePropertiesOption);
    return name.size() <= kMaxHostNameLength && (form.match(name).hasMatch() || !QHostAddress(name).isNull());
}

bool isReservedAddress(const QString &host)
{
    const QHostAddress address(host);
    if (address.isNull()) {
        return host == QLatin1String("localhost") || host == QLatin1String("kubernetes.docker.internal");
    }
    return address.isLoopback() || address.isLinkLocal() || address.isMulticast() || address.isBroadcast()
        || address == QHostAddress(QHostAddress::AnyIPv4) || address == QHostAddress(QHostAddress::AnyIPv6)
        || address == QHostAddress(QStringLiteral("fe00::"));
}

bool mayBePlainWord(const Endpoint &endpoint)
{
    return endpoint.port == 0 && !isFullySpecified(endpoint) && !hasOnlyHostTerms(endpoint.host)
        && std::none_of(endpoint.host.cbegin(), endpoint.host.cend(), [](QChar c) { return c.isDigit(); });
}

// A file containing only "hunter2" looks like a host list, as does one with a user and password. So each bare
// word must qualify on its own: it is a typical host name, known locally, or part of a series (frodo1,
// frodo2). If any word fails, the list is rejected and no name in it is resolved.
bool areClearlyHosts(const QVector<Node> &nodes)
{
    if (!std::ranges::all_of(nodes, [](const Node &node) { return isHostName(node.endpoint.host); })) {
        return false;
    }
    QHash<QString, QSet<QString>> rows;
    for (const Node &node : nodes) {
        rows[stemOf(node.endpoint.host)].insert(node.endpoint.host);
    }
    LocallyKnownHosts acquaintances;
    return std::ranges::all_of(nodes, [&](const Node &node) {
        const QString &host = node.endpoint.host;
        return isFullySpecified(node.endpoint) || node.role != NodeRole::Unknown || looksLikeHostName(host)
            || (host.at(0).isLetter() && rows.value(stemOf(host)).size() > 1) || acquaintances.include(host);
    });
}

} // namespace gordian
