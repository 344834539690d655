// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/arguments.h"

#include "transport/config/sshline.h"

namespace gordian {

QString fixCommandLine(const Arguments &arguments, const QString &verb, const QString &id)
{
    if (arguments.isChange) {
        return shellLine(QStringList{QStringLiteral("gordianctl"), QStringLiteral("change")}
                         + arguments.connectionWords + arguments.changeWords);
    }
    if (arguments.isRecovery) {
        return shellLine(QStringList{QStringLiteral("gordianctl"), QStringLiteral("recover"), id}
                         + arguments.connectionWords);
    }
    return shellLine(QStringList{QStringLiteral("gordianctl"), QStringLiteral("fix"), verb}
                     + arguments.connectionWords + QStringList{QStringLiteral("--fix"), id});
}

QString fixRunWords(const Arguments &arguments, const QString &id)
{
    QStringList words{id};
    const auto add = [&](const char *option, const QString &file) {
        words += file.isEmpty() ? QStringList() : QStringList{QLatin1String(option), file};
    };
    for (const QString &file : arguments.identityFiles) {
        add("--identity", file);
    }
    add("--known-hosts", arguments.knownHostsFile);
    add("--ssh-config", arguments.sshConfigFile);
    return shellLine(words);
}

SshSettings sshSettings(const Arguments &arguments)
{
    SshSettings settings;
    settings.sshConfigFile = arguments.sshConfigFile;
    settings.knownHostsFile = arguments.knownHostsFile;
    settings.identityFiles = arguments.identityFiles;
    settings.approvedCommands = arguments.allowedCommands;
    settings.jumps = arguments.jumps;
    settings.connectSeconds = arguments.connectSeconds;
    return settings;
}

} // namespace gordian
