// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/untrustedsettings.h"

#include <QDir>
#include <QRegularExpression>

namespace gordian {

bool isNetworkPath(const QString &path)
{
    static const QRegularExpression share(
        QStringLiteral(R"(^[/\\](?:[/\\](?!\.[/\\]pipe[/\\][^/\\]+$)|\?\?))"));
    return path.contains(share) && !QDir::cleanPath(path).startsWith(QDir::homePath() + u'/');
}

bool hasUntrustedSettings(const Node &node)
{
    return !node.sshOptions.isEmpty() || !node.sshConfigFile.isEmpty();
}

bool isPublicVariable(const QString &name)
{
    return name == u"HOME" || name == u"USER" || name == u"LOGNAME";
}

/// The path of a key appears in cases, logs and reports, and with it whatever was expanded.
static bool expandsPrivateValue(const QString &path)
{
    static const QRegularExpression expansion(QStringLiteral(R"(\$\{([^}]*+)|%[li])"));
    for (const auto &match : expansion.globalMatch(path)) {
        if (!isPublicVariable(match.captured(1))) {
            return true;
        }
    }
    return false;
}

UntrustedSetting untrustedSettingPolicy(const QString &keyword, const QStringList &values)
{
    static const QStringList workstation =
        QStringLiteral("include userknownhostsfile globalknownhostsfile hashknownhosts hostkeyalias")
            .split(u' ');
    static const QStringList keys = QStringLiteral("identityfile identityfile2 certificatefile").split(u' ');
    const bool isNone = values.value(0) == u"none";
    if (keyword == u"revokedhostkeys") {
        // Ignoring a list would accept the keys that it revokes.
        return isNone ? UntrustedSetting::Ignored : UntrustedSetting::Refused;
    }
    const bool isIgnored = workstation.contains(keyword) || (keyword == u"identityagent" && !isNone)
        || (keys.contains(keyword) && std::ranges::any_of(values, expandsPrivateValue));
    return isIgnored ? UntrustedSetting::Ignored : UntrustedSetting::Applied;
}

void applyWorkstationSettings(const SshHostConfig &own, SshHostConfig &config)
{
    config.userKnownHostsFiles = own.userKnownHostsFiles;
    config.globalKnownHostsFiles = own.globalKnownHostsFiles;
    config.hashKnownHosts = own.hashKnownHosts;
    if (own.rules.revokedHostKeys) {
        config.rules.revokedHostKeys = own.rules.revokedHostKeys;
    }
    if (own.rules.strictHostKeys.value_or(false)) {
        config.rules.strictHostKeys = true;
    }
    if (config.identityAgent.isEmpty()) {
        config.identityAgent = own.identityAgent;
    }
}

QString distrust(const Node &node, const HopPlan &plan)
{
    // This name is written to known_hosts.
    static const QRegularExpression hostName(QStringLiteral(R"(\A[\p{L}\w:\[][\p{L}\w.:%+@\[\]-]*+\z)"));
    if (!plan.hostName.contains(hostName)) {
        return QStringLiteral("HostName or HostKeyAlias: not a host name");
    }
    // The user's own configuration may put these into paths: UserKnownHostsFile ~/.ssh/hosts/%r.
    for (const QString &token : {plan.endpoint.user, plan.endpoint.host, plan.address}) {
        if (token.contains(QLatin1String(".."))) {
            return QStringLiteral("User or Host: contains \"..\"");
        }
    }
    QStringList named{node.identityFile};
    if (plan.hasUntrustedSettings) {
        named << plan.identityFiles << plan.certificateFiles;
    }
    const auto shared = std::ranges::find_if(named, isNetworkPath);
    return shared == named.end() ? QString() : QStringLiteral("a file on another machine: ") + *shared;
}

} // namespace gordian
