// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/hopplan.h"

#include "core/inet.h"
#include "transport/auth/authrequest.h"
#include "transport/auth/knownhosts.h"
#include "transport/config/proxycommand.h"
#include "transport/config/sshline.h"
#include "transport/config/untrustedsettings.h"
#include "transport/sockets.h"

#include <QDir>
#include <QFileInfo>

namespace gordian {

namespace {

constexpr qsizetype kMaxHops = 8;

ConnectFailure configFailure(const Endpoint &hop, const QString &detail)
{
    ConnectFailure failure = failureOf(ConnectLayer::Config, detail);
    failure.hop = hop;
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

// ssh_config(5), CanonicalizeHostname: the name would be completed through DNS, and different config lines
// would apply to the full name.
bool needsCanonicalName(const Endpoint &endpoint, const SshHostConfig &config)
{
    in6_addr any = {};
    const QByteArray host = endpoint.host.toLatin1();
    const bool isAddress =
        inet_pton(AF_INET, host.constData(), &any) == 1 || inet_pton(AF_INET6, host.constData(), &any) == 1;
    return config.canonicalizes.value_or(false) && !config.canonicalDomains.isEmpty() && !isAddress
        && endpoint.host.count(QLatin1Char('.')) <= config.maxDots.value_or(1);
}

QString sshDirectory()
{
    return QDir::homePath() + QStringLiteral("/.ssh");
}

Result<SshConfig> readConfig(const QString &named)
{
    if (named == QLatin1String("none")) {
        return SshConfig();
    }
    if (!named.isEmpty()) {
        return SshConfig::read({expandHome(named)});
    }
    QStringList files = {sshDirectory() + QStringLiteral("/config"),
                         systemSshDirectory() + QStringLiteral("/ssh_config")};
    files.removeIf([](const QString &file) { return !QFileInfo::exists(file); });
    return SshConfig::read(files);
}

// IdentityFile order from ssh_config(5), minus types libssh cannot read.
QStringList defaultIdentities()
{
    QStringList files;
    for (const auto *name : {"id_ed25519", "id_ecdsa", "id_rsa"}) {
        const QString file = sshDirectory() + QLatin1Char('/') + QLatin1String(name);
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
        return defaultAgent();
    }
    return named.startsWith(QLatin1Char('$')) ? qEnvironmentVariable(named.mid(1).toLatin1().constData())
                                              : named;
}

/// Keywords already set by the user or the preceding chain; they override the configuration.
QStringList overriddenKeywords(const Endpoint &endpoint, bool isProxied)
{
    QStringList keywords;
    if (!endpoint.user.isEmpty()) {
        keywords << QStringLiteral("user");
    }
    if (endpoint.port != 0) {
        keywords << QStringLiteral("port");
    }
    if (isProxied) {
        keywords << QStringLiteral("proxyjump") << QStringLiteral("proxycommand");
    }
    return keywords;
}

/// A jump host that is named within `from`'s configuration, or beside it.
Node jumpNode(const Endpoint &endpoint, const Node &from)
{
    Node jump;
    jump.endpoint = endpoint;
    jump.sshConfigFile = from.sshConfigFile;
    return jump;
}

class HopResolver {
public:
    explicit HopResolver(HopPlanner &files) : m_files(files), m_settings(files.settings()) { }

    HopPlans plan(Node node)
    {
        if (!hasProxyRoute(node)) {
            node.jumps = m_settings.jumps;
        }
        if (const auto problem = add(node, HopRouting::OwnRoute)) {
            return std::unexpected(*problem);
        }
        m_hops.last().compresses = true;
        return resolveUsers()
            ? HopPlans(m_hops)
            : std::unexpected(configFailure(node.endpoint, QStringLiteral("ProxyJump: jump host loop")));
    }

private:
    using Problem = std::optional<ConnectFailure>;
    /// Only the first hop of a chain may have its own route: the others go through the previous hop.
    enum class HopRouting { OwnRoute, ViaPreviousHop };

    Problem add(const Node &node, HopRouting arrival);
    Problem addWorkstationSettings(const Node &node, SshHostConfig &config);
    Problem addJumps(const Node &node, const QVector<Endpoint> &jumps);
    Problem addConfiguredRoute(const Node &node, const SshHostConfig &config, HopPlan &plan);
    HopPlan hop(const Node &node, const SshHostConfig &config) const;
    bool resolveUsers();
    void addKnownHosts(HopPlan &plan, const SshHostConfig &config) const;

    HopPlanner &m_files;
    const SshSettings &m_settings;
    QVector<HopPlan> m_hops;
    int m_depth = 0;
};

HopResolver::Problem HopResolver::add(const Node &node, HopRouting arrival)
{
    const Endpoint &endpoint = node.endpoint;
    // Hops are appended starting from the first, so only the count of started hops reveals a cycle.
    if (++m_depth > kMaxHops) {
        return configFailure(endpoint, QStringLiteral("ProxyJump: more than %1 hops").arg(kMaxHops));
    }
    if (isNetworkPath(node.sshConfigFile)) {
        return configFailure(endpoint, QStringLiteral("-F ") + node.sshConfigFile);
    }
    const Result<SshConfig> &file = m_files.config(node.sshConfigFile);
    if (!file) {
        return configFailure(endpoint, file.error().detail);
    }
    const bool isProxied = arrival == HopRouting::ViaPreviousHop || !node.jumps.isEmpty();
    SshHostConfig config = file->after(node.sshOptions)
                               .lookup(endpoint.host, endpoint.user, overriddenKeywords(endpoint, isProxied));
    if (config.refused) {
        return refusalOf(endpoint, *config.refused); // the setting may affect the route
    }
    if (auto problem = addWorkstationSettings(node, config)) {
        return problem;
    }
    HopPlan plan = hop(node, config);
    if (auto problem = isProxied ? addJumps(node, node.jumps) : addConfiguredRoute(node, config, plan)) {
        return problem;
    }
    plan.isDirect = m_hops.isEmpty() && plan.proxyCommand.isEmpty();
    if (plan.isDirect && needsCanonicalName(endpoint, config)) {
        return configFailure(endpoint, QStringLiteral("CanonicalizeHostname ") + endpoint.host);
    }
    if (const QString why = distrust(node, plan); !why.isEmpty()) {
        return configFailure(endpoint, why);
    }
    m_hops.append(plan);
    return std::nullopt;
}

HopResolver::Problem HopResolver::addWorkstationSettings(const Node &node, SshHostConfig &config)
{
    if (!hasUntrustedSettings(node)) {
        return std::nullopt;
    }
    const Result<SshConfig> &file = m_files.config({});
    if (!file) {
        return configFailure(node.endpoint, file.error().detail);
    }
    const QStringList address = config.hostName.isEmpty()
        ? QStringList()
        : QStringList{QStringLiteral("HostName ") + config.hostName};
    const QStringList route = QStringLiteral("user port hostname proxyjump proxycommand").split(u' ');
    const SshHostConfig own = file->after(address).lookup(node.endpoint.host, node.endpoint.user, route);
    applyWorkstationSettings(own, config);
    return own.refused ? refusalOf(node.endpoint, *own.refused) : Problem();
}

HopResolver::Problem HopResolver::addJumps(const Node &node, const QVector<Endpoint> &jumps)
{
    if (jumps.value(0) == node.endpoint) {
        return configFailure(node.endpoint, QStringLiteral("ProxyJump: jump host loop"));
    }
    for (qsizetype i = 0; i < jumps.size(); ++i) {
        if (auto problem = add(jumpNode(jumps.at(i), node),
                               i == 0 ? HopRouting::OwnRoute : HopRouting::ViaPreviousHop)) {
            return problem;
        }
    }
    return std::nullopt;
}

HopResolver::Problem HopResolver::addConfiguredRoute(const Node &node, const SshHostConfig &config,
                                                     HopPlan &plan)
{
    const auto none = QLatin1String("none");
    if (config.proxyCommand.isEmpty() || config.proxyCommand == none) {
        QVector<Endpoint> jumps;
        for (const QString &word :
             (config.proxyJump == none ? QString() : config.proxyJump).split(u',', Qt::SkipEmptyParts)) {
            jumps.append(parseEndpoint(word));
            if (jumps.last().host.isEmpty()) {
                return configFailure(node.endpoint, QStringLiteral("ProxyJump ") + config.proxyJump);
            }
        }
        return addJumps(node, jumps);
    }
    if (std::optional<Node> jump = jumpHostOf(config.proxyCommand)) {
        // That ssh would read the user's own configuration. Prefer the current one if it defines the host.
        if (jump->sshConfigFile.isEmpty()
            && m_files.config(node.sshConfigFile)->hostNames().contains(jump->endpoint.host)) {
            jump->sshConfigFile = node.sshConfigFile;
        }
        jump->endpoint.user.replace(QLatin1String("%r"), plan.endpoint.user);
        return add(*jump, HopRouting::OwnRoute);
    }
    plan.proxyCommand = restorePasswords(config.proxyCommand, m_settings.approvedCommands);
    if (plan.proxyCommand.isEmpty()) {
        return configFailure(
            node.endpoint,
            QStringLiteral("ProxyCommand: password not saved; pass the full command with --allow-command"));
    }
    const auto filled = expandedCommand(
        plan.proxyCommand, {plan.endpoint.user, plan.address, plan.endpoint.port}, node.endpoint.host);
    plan.commandLine = filled.value_or(QString());
    // It may need a cloud login first.
    constexpr int kTimeout = 4;
    plan.connectSeconds *= config.connectTimeout > 0 ? 1 : kTimeout;
    return filled
        ? Problem()
        : configFailure(
            node.endpoint,
            QStringLiteral("ProxyCommand: contains a token, name or character that is unsafe for a shell"));
}

// One address behind two jump hosts may be two machines, and passwords are per machine. False: a machine is
// reached through itself, so its prompts would be ambiguous.
bool HopResolver::resolveUsers()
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

HopPlan HopResolver::hop(const Node &node, const SshHostConfig &config) const
{
    const Endpoint &endpoint = node.endpoint;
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
    plan.hasUntrustedSettings = hasUntrustedSettings(node);
    plan.ignored = config.ignored;
    if (!node.identityFile.isEmpty()) {
        plan.identityFiles.append(expandHome(node.identityFile));
    }
    for (const QString &file : m_settings.identityFiles) {
        plan.identityFiles.append(expandHome(file));
    }
    if (!isNone(config.identityFiles)) {
        plan.identityFiles += config.identityFiles.isEmpty() && plan.identityFiles.isEmpty()
            ? defaultIdentities()
            : config.identityFiles;
    }
    plan.identityFiles.removeDuplicates();
    plan.certificateFiles = isNone(config.certificateFiles) ? QStringList() : config.certificateFiles;
    plan.identitiesOnly = config.identitiesOnly.value_or(false);
    plan.agentSocket = agentSocket(config, m_settings);
    plan.connectSeconds = config.connectTimeout > 0 ? config.connectTimeout : m_settings.connectSeconds;
    plan.keepAliveSeconds =
        config.serverAliveInterval > 0 ? config.serverAliveInterval : m_settings.keepAliveSeconds;
    addKnownHosts(plan, config);
    return plan;
}

void HopResolver::addKnownHosts(HopPlan &plan, const SshHostConfig &config) const
{
    plan.hashNames = config.hashKnownHosts.value_or(false);
    QStringList own = config.userKnownHostsFiles;
    if (!m_settings.knownHostsFile.isEmpty()) {
        own = QStringList{expandHome(m_settings.knownHostsFile)};
    } else if (own.isEmpty()) {
        own = QStringList{sshDirectory() + QStringLiteral("/known_hosts"),
                          sshDirectory() + QStringLiteral("/known_hosts2")};
    }
    own = isNone(own) ? QStringList() : own;
    plan.acceptedKeysFile = own.value(0);
    const QStringList named = config.globalKnownHostsFiles;
    const QStringList everyones = named.isEmpty()
        ? QStringList{systemSshDirectory() + QStringLiteral("/ssh_known_hosts"),
                      systemSshDirectory() + QStringLiteral("/ssh_known_hosts2")}
        : isNone(named) ? QStringList()
                        : named;
    plan.knownHostsFiles = own + everyones;
}

} // namespace

const Result<SshConfig> &HopPlanner::config(const QString &file)
{
    const QString named = file.isEmpty() ? m_settings.sshConfigFile : file;
    if (const auto known = m_configs.find(named); known != m_configs.end()) {
        return known->second;
    }
    const auto isSameAs = [&named](const QString &own) {
        return QFileInfo(expandHome(named)).absoluteFilePath()
            == QFileInfo(expandHome(own)).absoluteFilePath();
    };
    const bool isTrusted = file.isEmpty() || file == u"none" || isSameAs(m_settings.sshConfigFile)
        || isSameAs(QStringLiteral("~/.ssh/config"));
    return m_configs
        .emplace(named, isTrusted ? readConfig(named) : SshConfig::readUntrusted(expandHome(named)))
        .first->second;
}

HopPlans HopPlanner::plan(const Node &node)
{
    if (node.endpoint.host.isEmpty()) {
        return std::unexpected(configFailure(node.endpoint, QStringLiteral("no host")));
    }
    if (!node.blockedBy.isEmpty()) {
        return std::unexpected(configFailure(node.endpoint, node.blockedBy));
    }
    return HopResolver(*this).plan(node);
}

HopPlans planHops(const Node &node, const SshSettings &settings)
{
    HopPlans plans = HopPlanner(settings).plan(node);
    const QString command = plans ? plans->first().proxyCommand : QString();
    if (!command.isEmpty() && command != node.approvedCommand
        && !settings.approvedCommands.contains(command)) {
        return std::unexpected(configFailure(node.endpoint, kUnapprovedCommand + command));
    }
    return plans;
}

} // namespace gordian
