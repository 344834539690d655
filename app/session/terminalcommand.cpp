// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/terminalcommand.h"

#include "core/text/shellquote.h"
#include "transport/config/untrustedsettings.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace gordian {

namespace {

// ssh itself inserts jump host names into a shell command line.
bool isPlainEndpoint(const Endpoint &endpoint)
{
    static const QRegularExpression host(QStringLiteral("\\A[A-Za-z0-9_:][A-Za-z0-9_.:-]*\\z"));
    static const QRegularExpression user(QStringLiteral("\\A([A-Za-z0-9_][A-Za-z0-9_.@-]*)?\\z"));
    return host.match(endpoint.host).hasMatch() && user.match(endpoint.user).hasMatch();
}

// Some emulators join their arguments and split them again.
bool isPlainKeyPath(const QString &path)
{
    static const QRegularExpression plain(QStringLiteral("\\A[\\p{L}\\p{N}_.,+@=:~/ -]*\\z"));
    return plain.match(path).hasMatch() && !path.contains(QLatin1String(" -")) && !isNetworkPath(path);
}

QString jumpOf(const Endpoint &hop)
{
    const QString user = hop.user.isEmpty() ? QString() : hop.user + QLatin1Char('@');
    const QString host =
        hop.host.contains(QLatin1Char(':')) ? QStringLiteral("[%1]").arg(hop.host) : hop.host;
    return user + host + (hop.port == 0 ? QString() : QStringLiteral(":%1").arg(hop.port));
}

struct Emulator {
    const char *name;
    const char *before; ///< the arguments that precede the command
};

// The first two launch the desktop or system default.
constexpr Emulator kEmulators[] = {
    {"xdg-terminal-exec", ""},
    {"x-terminal-emulator", "-e"},
    {"konsole", "-e"},
    {"gnome-terminal", "--"},
    {"ptyxis", "--"},
    {"kgx", "--"},
    {"xfce4-terminal", "-x"},
    {"mate-terminal", "-x"},
    {"terminator", "-x"},
    {"kitty", ""},
    {"foot", ""},
    {"alacritty", "-e"},
    {"wezterm", "start --"},
    {"xterm", "-e"},
};

QStringList terminalExecArguments(const QString &program)
{
    const QString name = QFileInfo(program).fileName();
    const auto *known = std::ranges::find_if(
        kEmulators, [&name](const Emulator &each) { return name == QLatin1String(each.name); });
    return QString::fromLatin1(known == std::end(kEmulators) ? "-e" : known->before)
        .split(QLatin1Char(' '), Qt::SkipEmptyParts);
}

} // namespace

std::optional<QStringList> sshCommand(const Node &node)
{
    const auto isComment = [](const QString &line) { return line.startsWith(kIgnoredComment); };
    // ssh would run commands from a config file or option that the user has not approved.
    if (!node.blockedBy.isEmpty() || !std::ranges::all_of(node.sshOptions, isComment)
        || !node.sshConfigFile.isEmpty() || !isPlainEndpoint(node.endpoint)
        || !isPlainKeyPath(node.identityFile) || !std::ranges::all_of(node.jumps, isPlainEndpoint)) {
        return std::nullopt;
    }
    QStringList command{QStringLiteral("ssh")};
    if (!node.endpoint.user.isEmpty()) {
        command << QStringLiteral("-l") << node.endpoint.user;
    }
    if (node.endpoint.port != 0) {
        command << QStringLiteral("-p") << QString::number(node.endpoint.port);
    }
    if (!node.identityFile.isEmpty()) {
        const bool isHomeRelative = node.identityFile.startsWith(QLatin1String("~/"));
        command << QStringLiteral("-i")
                << (isHomeRelative ? node.identityFile : QFileInfo(node.identityFile).absoluteFilePath());
    }
    if (!node.jumps.isEmpty()) {
        QStringList hops;
        std::ranges::transform(node.jumps, std::back_inserter(hops), jumpOf);
        command << QStringLiteral("-J") << hops.join(QLatin1Char(','));
    }
    return command << node.endpoint.host;
}

QStringList inTerminal(const QStringList &command)
{
#ifdef Q_OS_WIN
    // conhost passes arguments verbatim; `cmd /c start` would interpret them.
    return QStringList{QStandardPaths::findExecutable(QStringLiteral("conhost"))} + command;
#endif
    QStringList names{qEnvironmentVariable("TERMINAL")};
    for (const Emulator &each : kEmulators) {
        names << QLatin1String(each.name);
    }
    for (const QString &name : std::as_const(names)) {
        const QString program = name.isEmpty() ? QString() : QStandardPaths::findExecutable(name);
        if (!program.isEmpty()) {
            return QStringList{program}
            + (command.isEmpty() ? command : terminalExecArguments(program) + command);
        }
    }
    return {};
}

QString toShellCommand(const QStringList &command)
{
    static const QRegularExpression bare(QStringLiteral("\\A[A-Za-z0-9_.,:@/-]+\\z"));
    QStringList words;
    for (const QString &word : command) {
        words << (bare.match(word).hasMatch() ? word : shellQuoted(word));
    }
    return words.join(QLatin1Char(' '));
}

} // namespace gordian
