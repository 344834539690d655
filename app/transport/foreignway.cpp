// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/foreignway.h"

#include <QDir>
#include <QRegularExpression>

namespace gordian {

bool isOnAShare(const QString &path)
{
    static const QRegularExpression share(
        QStringLiteral(R"(^[/\\](?:[/\\](?!\.[/\\]pipe[/\\][^/\\]+$)|\?\?))"));
    return path.contains(share) && !QDir::cleanPath(path).startsWith(QDir::homePath() + u'/');
}

QString distrust(const Node &node, const SshSettings &settings, HopPlan &plan)
{
    // In known_hosts it would be a marker, a pattern or a list: "@cert-authority *".
    static const QRegularExpression moreThanAName(QStringLiteral(R"(^[@|#]|[\s*?,!])"));
    if (plan.hostId.contains(moreThanAName)) {
        return QStringLiteral("HostName or HostKeyAlias: more than one name");
    }
    const bool isForeign = !node.sshOptions.isEmpty() || !node.sshConfigFile.isEmpty();
    QStringList named{node.identityFile};
    if (isForeign) {
        named << plan.identityFiles << plan.certificateFiles << plan.knownHostsFiles << plan.agentSocket
              << plan.rules.revokedHostKeys.value_or(QString());
    }
    if (const auto shared = std::ranges::find_if(named, isOnAShare); shared != named.end()) {
        return QStringLiteral("a file on another machine: ") + *shared;
    }
    const bool writes = settings.knownHostsFile.isEmpty() && !plan.rememberFile.isEmpty()
        && !plan.rules.strictHostKeys.value_or(false);
    if (isForeign && writes
        && !QFileInfo(plan.rememberFile).fileName().contains(QLatin1String("known"), Qt::CaseInsensitive)) {
        plan.rememberFile = QDir::homePath() + QStringLiteral("/.ssh/known_hosts");
        plan.knownHostsFiles.append(plan.rememberFile);
    }
    return {};
}

} // namespace gordian
