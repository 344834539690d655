// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/hopplan.h"

#include "transport/knownhosts.h"
#include "transport/signinrequest.h"
#include "transport/sshconfig.h"

#include <QDir>
#include <QFileInfo>

#include <arpa/inet.h>

namespace gordian {

namespace {

constexpr qsizetype kMostHops = 8;

ConnectFailure configFailure(const Endpoint &hop, const QString &detail)
{
    ConnectFailure failure;
    failure.layer = ConnectLayer::Config;
    failure.hop = hop;
    failure.detail = detail;
    return failure;
}

ConnectFailure refusalOf(const Endpoint &hop, const SshConfigNote &line)
{
    ConnectFailure failure = configFailure(hop, line.text);
    failure.knownHostsFile = line.file;
    failure.knownHostsLine = line.line;
    return failure;
}

bool isNone(const QStringList &files)
{
    return files.size() == 1 && files.first().toLower() == QLatin1String("none");
}

// ssh_config(5), CanonicalizeHostname: the name would be completed by asking name servers, and other lines
// would hold for the whole name than for this one.
bool wantsWholeName(const Endpoint &endpoint, const SshHostConfig &config)
{
    in6_addr any = {};
    const QByteArray host = endpoint.host.toLatin1();
    const bool isAddress =
        inet_pton(AF_INET, host.constData(), &any) == 1 || inet_pton(AF_INET6, host.constData(), &any) == 1;
    return config.canonicalizes.value_or(false) && !config.canonicalDomains.isEmpty() && !isAddress
        && endpoint.host.count(QLatin1Char('.')) <= config.mostDots.value_or(1);
}

QString sshFolder()
{
    return QDir::homePath() + QStringLiteral("/.ssh");
}

Result<SshConfig> readConfig(const SshSettings &settings)
{
    if (settings.sshConfigFile == QLatin1String("none")) {
        return SshConfig();
    }
    if (!settings.sshConfigFile.isEmpty()) {
        return SshConfig::read({expandHome(settings.sshConfigFile)});
    }
    QStringList files = {sshFolder() + QStringLiteral("/config"), QStringLiteral("/etc/ssh/ssh_config")};
    files.removeIf([](const QString &file) { return !QFileInfo::exists(file); });
    return SshConfig::read(files);
}

// The order of ssh_config(5), IdentityFile, without what libssh cannot read.
QStringList usualIdentities()
{
    QStringList files;
    for (const auto *name : {"id_ed25519", "id_ecdsa", "id_rsa"}) {
        const QString file = sshFolder() + QLatin1Char('/') + QLatin1String(name);
        if (QFileInfo::exists(file)) {
            files.append(file);
        }
    }
    return files;
}

QString agentSocket(const SshHostConfig &config, const SshSettings &settings)
{
    const QString named = config.identityAgent;
    if (!settings.useAgent || named == QLatin1String("none")) {
        return {};
    }
    if (named.isEmpty() || named == QLatin1String("SSH_AUTH_SOCK")) {
        return qEnvironmentVariable("SSH_AUTH_SOCK");
    }
    return named.startsWith(QLatin1Char('$')) ? qEnvironmentVariable(named.mid(1).toLatin1().constData())
                                              : named;
}

/// What the person gave, or the chain before, so that the configuration's word on it does not count.
QStringList decidedFor(const Endpoint &endpoint, bool hasWay)
{
    QStringList keywords;
    if (!endpoint.user.isEmpty()) {
        keywords << QStringLiteral("user");
    }
    if (endpoint.port != 0) {
        keywords << QStringLiteral("port");
    }
    if (hasWay) {
        keywords << QStringLiteral("proxyjump") << QStringLiteral("proxycommand");
    }
    return keywords;
}

class Planner {
public:
    Planner(const Node &node, const SshSettings &settings, const SshConfig &config)
        : m_node(node),
          m_settings(settings),
          m_config(config)
    {
    }

    tl::expected<QVector<HopPlan>, ConnectFailure> plan()
    {
        QVector<Endpoint> jumps = m_node.jumps.isEmpty() ? m_settings.jumps : m_node.jumps;
        if (const auto problem = addWithJumps(m_node.endpoint, jumps, true)) {
            return tl::unexpected(*problem);
        }
        return nameAccounts() ? tl::expected<QVector<HopPlan>, ConnectFailure>(m_hops)
                              : tl::unexpected(configFailure(
                                  m_node.endpoint, QStringLiteral("ProxyJump: a host through itself")));
    }

private:
    std::optional<ConnectFailure> addWithJumps(const Endpoint &endpoint, QVector<Endpoint> jumps,
                                               bool isTarget);
    tl::expected<QVector<Endpoint>, ConnectFailure> configuredJumps(const Endpoint &endpoint,
                                                                    const SshHostConfig &config) const;
    std::optional<ConnectFailure> addHop(const Endpoint &endpoint, const SshHostConfig &config,
                                         bool isTarget);
    HopPlan hop(const Endpoint &endpoint, const SshHostConfig &config, bool isTarget) const;
    bool nameAccounts();
    void addKnownHosts(HopPlan &plan, const SshHostConfig &config) const;

    const Node &m_node;
    const SshSettings &m_settings;
    const SshConfig &m_config;
    QVector<HopPlan> m_hops;
    int m_depth = 0;
};

std::optional<ConnectFailure> Planner::addWithJumps(const Endpoint &endpoint, QVector<Endpoint> jumps,
                                                    bool isTarget)
{
    // Hops are added from the first on, so a chain that goes round shows in the depth alone.
    if (++m_depth > kMostHops || m_hops.size() >= kMostHops) {
        return configFailure(endpoint, QStringLiteral("ProxyJump: more than %1 hops").arg(kMostHops));
    }
    const SshHostConfig config =
        m_config.lookup(endpoint.host, endpoint.user, decidedFor(endpoint, !jumps.isEmpty()));
    if (config.refused) {
        return refusalOf(endpoint, *config.refused); // the way there may be what it is about
    }
    if (jumps.isEmpty()) {
        const auto configured = configuredJumps(endpoint, config);
        if (!configured) {
            return configured.error();
        }
        jumps = *configured;
    }
    // Only the first of a chain may bring jump hosts of its own: the others are reached through the one
    // before.
    for (qsizetype i = 0; i < jumps.size(); ++i) {
        if (i > 0) {
            const Endpoint &jump = jumps.at(i);
            const SshHostConfig own = m_config.lookup(jump.host, jump.user, decidedFor(jump, true));
            if (auto problem = addHop(jump, own, false)) {
                return problem;
            }
        } else if (jumps.first() == endpoint) {
            return configFailure(endpoint, QStringLiteral("ProxyJump: a host through itself"));
        } else if (auto problem = addWithJumps(jumps.first(), {}, false)) {
            return problem;
        }
    }
    if (jumps.isEmpty() && wantsWholeName(endpoint, config)) {
        return configFailure(endpoint, QStringLiteral("CanonicalizeHostname ") + endpoint.host);
    }
    return addHop(endpoint, config, isTarget);
}

std::optional<ConnectFailure> Planner::addHop(const Endpoint &endpoint, const SshHostConfig &config,
                                              bool isTarget)
{
    if (config.refused) {
        return refusalOf(endpoint, *config.refused);
    }
    m_hops.append(hop(endpoint, config, isTarget));
    return std::nullopt;
}

// Behind two jump hosts the same address may be two machines, and a password is one machine's. False: a
// machine is reached through itself, and nobody could tell which of the two asks.
bool Planner::nameAccounts()
{
    QStringList way;
    for (HopPlan &plan : m_hops) {
        const QString account = accountAt(plan.endpoint);
        if (way.contains(account)) {
            return false;
        }
        plan.account =
            way.isEmpty() ? account : QStringLiteral("%1 (%2)").arg(account, way.join(QStringLiteral(", ")));
        way.append(account);
    }
    return true;
}

tl::expected<QVector<Endpoint>, ConnectFailure> Planner::configuredJumps(const Endpoint &endpoint,
                                                                         const SshHostConfig &config) const
{
    if (!config.proxyCommand.isEmpty() && config.proxyCommand != QLatin1String("none")) {
        return tl::unexpected(configFailure(endpoint, QStringLiteral("ProxyCommand ") + config.proxyCommand));
    }
    QVector<Endpoint> jumps;
    if (config.proxyJump != QLatin1String("none")) {
        for (const QString &word : config.proxyJump.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
            const Endpoint jump = parseEndpoint(word);
            if (jump.host.isEmpty()) {
                return tl::unexpected(
                    configFailure(endpoint, QStringLiteral("ProxyJump ") + config.proxyJump));
            }
            jumps.append(jump);
        }
    }
    return jumps;
}

HopPlan Planner::hop(const Endpoint &endpoint, const SshHostConfig &config, bool isTarget) const
{
    HopPlan plan;
    plan.endpoint = endpoint;
    if (plan.endpoint.user.isEmpty()) {
        plan.endpoint.user = config.user.isEmpty() ? localAccount() : config.user;
    }
    if (plan.endpoint.port == 0) {
        plan.endpoint.port = config.port == 0 ? 22 : config.port;
    }
    plan.address = config.hostName.isEmpty() ? endpoint.host : config.hostName;
    plan.hostId =
        config.hostKeyAlias.isEmpty() ? knownHostId(plan.address, plan.endpoint.port) : config.hostKeyAlias;
    plan.hostName = config.hostKeyAlias.isEmpty() ? plan.address : config.hostKeyAlias;
    plan.rules = config.rules;
    if (isTarget && !m_node.identityFile.isEmpty()) {
        plan.identityFiles.append(expandHome(m_node.identityFile));
    }
    for (const QString &file : m_settings.identityFiles) {
        plan.identityFiles.append(expandHome(file));
    }
    if (!isNone(config.identityFiles)) {
        plan.identityFiles += config.identityFiles.isEmpty() && plan.identityFiles.isEmpty()
            ? usualIdentities()
            : config.identityFiles;
    }
    plan.identityFiles.removeDuplicates();
    plan.certificateFiles = isNone(config.certificateFiles) ? QStringList() : config.certificateFiles;
    plan.identitiesOnly = config.identitiesOnly.value_or(false);
    plan.agentSocket = agentSocket(config, m_settings);
    plan.compresses = isTarget;
    plan.connectSeconds = config.connectTimeout > 0 ? config.connectTimeout : m_settings.connectSeconds;
    plan.keepAliveSeconds =
        config.serverAliveInterval > 0 ? config.serverAliveInterval : m_settings.keepAliveSeconds;
    addKnownHosts(plan, config);
    return plan;
}

void Planner::addKnownHosts(HopPlan &plan, const SshHostConfig &config) const
{
    plan.hashNames = config.hashKnownHosts.value_or(false);
    QStringList own = config.userKnownHostsFiles;
    if (!m_settings.knownHostsFile.isEmpty()) {
        own = QStringList{expandHome(m_settings.knownHostsFile)};
    } else if (own.isEmpty()) {
        own = QStringList{sshFolder() + QStringLiteral("/known_hosts"),
                          sshFolder() + QStringLiteral("/known_hosts2")};
    }
    own = isNone(own) ? QStringList() : own;
    plan.rememberFile = own.value(0);
    const QStringList named = config.globalKnownHostsFiles;
    const QStringList everyones = named.isEmpty()
        ? QStringList{QStringLiteral("/etc/ssh/ssh_known_hosts"), QStringLiteral("/etc/ssh/ssh_known_hosts2")}
        : isNone(named) ? QStringList()
                        : named;
    plan.knownHostsFiles = own + everyones;
}

} // namespace

tl::expected<QVector<HopPlan>, ConnectFailure> planHops(const Node &node, const SshSettings &settings)
{
    if (node.endpoint.host.isEmpty()) {
        return tl::unexpected(configFailure(node.endpoint, QStringLiteral("no host")));
    }
    if (!node.blockedBy.isEmpty()) {
        return tl::unexpected(configFailure(node.endpoint, node.blockedBy));
    }
    const auto config = readConfig(settings);
    if (!config) {
        return tl::unexpected(configFailure(node.endpoint, config.error().detail));
    }
    return Planner(node, settings, *config).plan();
}

} // namespace gordian
