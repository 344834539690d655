// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/arguments.h"

#include "cli/clitext.h"
#include "cli/options/argumentchecks.h"
#include "cli/options/commandreference.h"
#include "cli/options/optionscope.h"
#include "cli/options/optionsetters.h"
#include "transport/config/sshline.h"

#include <QFileInfo>
#include <QHash>

#include <algorithm>
#include <functional>

namespace gordian {

namespace {

tl::unexpected<Error> wrong(const QString &sentence)
{
    return failure(ErrorCode::Malformed, sentence);
}

std::optional<Command> commandNamed(const QString &word)
{
    static const QHash<QString, Command> commands{
        {QStringLiteral("diagnose"), Command::Diagnose},
        {QStringLiteral("report"), Command::Report},
        {QStringLiteral("discover"), Command::Discover},
        {QStringLiteral("probes"), Command::Probes},
        {QStringLiteral("triage"), Command::Triage},
        {QStringLiteral("explain"), Command::Explain},
        {QStringLiteral("packs"), Command::Packs},
        {QStringLiteral("fix"), Command::Fix},
        {QStringLiteral("help"), Command::Help},
        {QStringLiteral("--help"), Command::Help},
        {QStringLiteral("-h"), Command::Help},
        {QStringLiteral("--version"), Command::Version},
        {QStringLiteral("about"), Command::Version},
        {QStringLiteral("causes"), Command::Causes},
        {QStringLiteral("nodes"), Command::Nodes},
        {QStringLiteral("completion"), Command::Completion},
        {QStringLiteral("version"), Command::Version},
        {QStringLiteral("clusters"), Command::Clusters},
        {QStringLiteral("network"), Command::Diagnose},
        {QStringLiteral("preflight"), Command::Diagnose},
        {QStringLiteral("compare"), Command::Compare},
        {QStringLiteral("recover"), Command::Fix},
        {QStringLiteral("mcp"), Command::Mcp},
        {QStringLiteral("second-opinion"), Command::SecondOpinion},
    };
    const auto found = commands.constFind(word);
    return found == commands.cend() ? std::nullopt : std::optional(*found);
}

/// The word after `fix`, `recover` or `clusters`.
Result<void> takeVerb(Arguments &arguments, QStringList &words)
{
    if (arguments.isRecovery) {
        arguments.fixVerb = FixVerb::Apply;
        arguments.fix = words.isEmpty() || words.first().startsWith(u'-') ? QString() : words.takeFirst();
        return {};
    }
    if (arguments.command == Command::Clusters) {
        for (const CommandEntry &entry : subcommandsOf(QStringLiteral("clusters"))) {
            if (entry.name.section(u' ', 1) == words.value(0)) {
                arguments.command = entry.command;
                words.removeFirst();
                return {};
            }
        }
        return wrong(CliText::tr("clusters takes list, add, remove or history"));
    }
    static const QHash<QString, FixVerb> verbs{
        {QStringLiteral("list"), FixVerb::List},       {QStringLiteral("plan"), FixVerb::Plan},
        {QStringLiteral("apply"), FixVerb::Apply},     {QStringLiteral("adopt"), FixVerb::Adopt},
        {QStringLiteral("resume"), FixVerb::Resume},   {QStringLiteral("rollback"), FixVerb::Rollback},
        {QStringLiteral("abandon"), FixVerb::Abandon}, {QStringLiteral("status"), FixVerb::Status},
    };
    const auto found = verbs.constFind(words.value(0));
    if (found == verbs.cend()) {
        return wrong(CliText::tr("fix takes list, plan, apply, status, resume, rollback, abandon or adopt"));
    }
    arguments.fixVerb = *found;
    words.removeFirst();
    return {};
}

/// Takes `--json`, which stands alone for triage, nodes and compare, and takes a file elsewhere.
Result<void> takeJson(Arguments &arguments, QStringList &words, const std::optional<QString> &inlineValue)
{
    if ((arguments.command == Command::Triage || arguments.command == Command::Nodes
         || arguments.command == Command::Compare)
        && !inlineValue) {
        arguments.outputs.jsonToStandardOutput = true;
        return {};
    }
    if (!inlineValue && words.isEmpty()) {
        return wrong(CliText::tr("%1 requires a value").arg(QStringLiteral("--json")));
    }
    const QString file = inlineValue ? *inlineValue : words.takeFirst();
    if (file == QLatin1String("-")) {
        arguments.outputs.jsonToStandardOutput = true;
    } else {
        arguments.outputs.json = file;
    }
    return {};
}

Result<void> takeOption(Arguments &arguments, const QString &word, QStringList &words)
{
    const QString name = word.section(QLatin1Char('='), 0, 0);
    const std::optional<QString> inlineValue =
        word.contains(QLatin1Char('=')) ? std::optional(word.section(QLatin1Char('='), 1)) : std::nullopt;
    if (name == QLatin1String("--json")) {
        return takeJson(arguments, words, inlineValue);
    }
    if (const auto found = switches().constFind(word); found != switches().cend()) {
        (*found)(arguments);
        return {};
    }
    const auto option = valueOptions().constFind(name);
    if (option == valueOptions().cend()) {
        return wrong(CliText::tr("unknown option %1; see gordianctl --help").arg(name));
    }
    if (!inlineValue && words.isEmpty()) {
        return wrong(CliText::tr("%1 requires a value").arg(name));
    }
    return (*option)(arguments, inlineValue ? *inlineValue : words.takeFirst());
}

/// No option is silently ignored.
Result<void> checkOptionApplies(Command command, const QString &word)
{
    const QString option = word.section(QLatin1Char('='), 0, 0);
    const QVector<Command> commands = commandsAccepting(option);
    return commands.isEmpty() || commands.contains(command)
        ? Result<void>()
        : wrong(CliText::tr("this command does not support %1; see gordianctl --help").arg(option));
}

/// `ssh -p 2222 -J bastion u@host` without quotes: up to the next option of ours, all of which begin with two
/// dashes.
QString takeSshCommand(QStringList &words)
{
    QStringList command{QStringLiteral("ssh")};
    while (!words.isEmpty() && !words.first().startsWith(QLatin1String("--"))
           && words.first() != QLatin1String("ssh")) {
        command.append(words.takeFirst());
    }
    return shellLine(command);
}

/// The command words that help is requested for; no value if it is not requested.
std::optional<QStringList> helpTopic(Command command, const QStringList &given)
{
    const QStringList words = given.mid(0, given.indexOf(u"--"));
    if (command != Command::Help && !words.contains(u"--help") && !words.contains(u"-h")) {
        return std::nullopt;
    }
    QStringList topic = words.mid(command == Command::Help ? 1 : 0, 2);
    topic.erase(
        std::find_if(topic.cbegin(), topic.cend(), [](const QString &word) { return word.startsWith(u'-'); }),
        topic.cend());
    return topic.mid(0, subcommandsOf(topic.value(0)).isEmpty() ? 1 : 2);
}

bool isHelpTopic(const QString &name)
{
    return name.isEmpty() || commandNamed(name)
        || std::ranges::count(subcommandsOf(name.section(u' ', 0, 0)), name, &CommandEntry::name) > 0;
}

/// For commands that share their Command with another.
Result<void> checkVariantOptions(const QString &command, const QStringList &options)
{
    const QString foreign = command == u"recover" ? QStringLiteral("--fix --demo")
                                                  : QStringLiteral("--set --dry-run --show-script");
    for (const QString &option : foreign.split(u' ')) {
        if (options.contains(option)) {
            return wrong(CliText::tr("this command does not support %1; see gordianctl --help").arg(option));
        }
    }
    const auto changes = std::ranges::count_if(options, [](const QString &option) {
        return option == u"--upgrade" || option == u"--reboot" || option == u"--certificates";
    });
    if (changes != (command == u"preflight" ? 1 : 0)) {
        return wrong(CliText::tr(
            "use gordianctl preflight with one of --upgrade VERSION, --reboot NODE or --certificates"));
    }
    if (changes > 0 && !options.filter(u"--demo").isEmpty()) {
        return wrong(CliText::tr("a preflight check needs real nodes, not the demo"));
    }
    return {};
}

bool isForConnecting(const QString &word)
{
    const QString name = word.section(u'=', 0, 0);
    return !name.startsWith(u'-') || name == u"--pack" || name == u"--set"
        || (name != u"--case" && commandsAccepting(name).contains(Command::Discover));
}

} // namespace

QString recoverCommandLine(const Arguments &arguments, const QString &id)
{
    return shellLine(QStringList{QStringLiteral("gordianctl"), QStringLiteral("recover"), id}
                     + arguments.connectionWords);
}

QString fixCommandLine(const Arguments &arguments, const QString &verb, const QString &id)
{
    if (arguments.isRecovery) {
        return recoverCommandLine(arguments, id);
    }
    return shellLine(QStringList{QStringLiteral("gordianctl"), QStringLiteral("fix"), verb}
                     + arguments.connectionWords + QStringList{QStringLiteral("--fix"), id});
}

Result<Arguments> parseArguments(const QStringList &given)
{
    Arguments arguments;
    QStringList words = given;
    if (words.isEmpty()) {
        return arguments;
    }
    const auto command = commandNamed(words.takeFirst());
    const auto topic = command ? helpTopic(*command, given) : std::nullopt;
    if (const QString name = topic ? topic->join(u' ') : given.first(); !command || !isHelpTopic(name)) {
        return wrong(CliText::tr("unknown command \"%1\"; see gordianctl --help").arg(name));
    }
    if (topic) {
        arguments.targets = *topic;
        return arguments;
    }
    arguments.command = *command;
    arguments.isRecovery = given.first() == u"recover";
    arguments.networkTests = arguments.command != Command::Discover && !arguments.isRecovery;
    if (arguments.command == Command::Fix || arguments.command == Command::Clusters) {
        if (auto taken = takeVerb(arguments, words); !taken) {
            return tl::unexpected(taken.error());
        }
    }
    QStringList options;
    bool onlyTargets = false;
    while (!words.isEmpty()) {
        const qsizetype start = given.size() - words.size();
        const QString word = words.takeFirst();
        if (!onlyTargets && word == QLatin1String("--")) {
            onlyTargets = true;
        } else if (!onlyTargets && word.startsWith(QLatin1Char('-')) && word != QLatin1String("-")) {
            const auto taken = takeOption(arguments, word, words).and_then([&] {
                return checkOptionApplies(arguments.command, word);
            });
            if (!taken) {
                return tl::unexpected(taken.error());
            }
            options.append(word.section(QLatin1Char('='), 0, 0));
        } else if (word == QLatin1String("ssh")
                   && commandsAccepting(QStringLiteral("--inventory")).contains(arguments.command)) {
            arguments.targets.append(takeSshCommand(words));
        } else if (options.value(options.size() - 1) == QLatin1String("--inventory")
                   && QFileInfo(word).isFile()) {
            arguments.inventoryFiles.append(word);
        } else {
            arguments.targets.append(word);
        }
        arguments.connectionWords +=
            given.mid(start, isForConnecting(word) ? given.size() - words.size() - start : 0);
    }
    return checkTargets(arguments)
        .and_then([&] { return checkVariantOptions(given.first(), options); })
        .and_then([&] { return checkOptionConflicts(arguments, options); })
        .and_then([&] { return checkOutputPaths(arguments); })
        .map([&] { return arguments; });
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
