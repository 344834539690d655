// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/commandline.h"

#include "cli/clitext.h"
#include "cli/options/argumentchecks.h"
#include "cli/options/commandreference.h"
#include "transport/config/sshline.h"

#include <QFileInfo>

#include <QRegularExpression>

#include <CLI/CLI.hpp>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

QString qt(const std::string &text)
{
    return QString::fromStdString(text);
}

/// CLI11 parses the commands and options. The operands between them are taken here, from the same stack of
/// words: CLI11 would split `[::1]` as a list, drop `++` and read the options of an ssh command as ours.
/// Its messages cannot be translated, so none is shown.
class CommandLine {
public:
    CommandLine();
    Q_DISABLE_COPY_MOVE(CommandLine)

    /// The deepest command that `words` begin with, or the root.
    CLI::App *find(const QStringList &words);
    CommandEntry entryOf(const CLI::App *command) const { return m_commands.value(command); }
    /// Declares them on first use: declaring the options of every command would slow down each start.
    std::vector<CLI::Option *> listedOptions(CLI::App *command);
    /// Call once, with the command that find() returned for `given`.
    Result<Arguments> parse(CLI::App *command, const QStringList &given);

private:
    void declareOption(CLI::App *command, const OptionEntry &entry);
    QString nextWord() const { return m_words.empty() ? QString() : qt(m_words.back()); }
    QString takeWord();
    bool hasOperand() const
    {
        return !m_words.empty() && (!nextWord().startsWith(u'-') || nextWord() == u"-");
    }
    void takeOperands(const CLI::App *command);
    Result<void> takeOption(const OptionEntry &entry, const CLI::Option *option, const QString &value);
    Result<QString> takeJsonFile();
    QString unsupported(const CLI::App *command, const QString &word) const;

    CLI::App m_root;
    Arguments m_arguments;
    QVector<OptionEntry> m_options = optionEntries(m_arguments);
    QHash<const CLI::App *, CommandEntry> m_commands;
    std::vector<std::string> m_words; ///< not parsed yet; the next is last
    QString m_typedOption; ///< the one that CLI11 reads next
    QStringList m_givenOptions;
    Result<void> m_status; ///< the first invalid value
};

CommandLine::CommandLine()
{
    m_root.set_help_flag();
    m_root.allow_extras()->require_subcommand(0, 1);
    m_commands[&m_root] = {
        Command::Help,
        {},
        u"COMMAND"_s,
        CliText::tr("Find the root cause of a failure in a self-managed Kubernetes cluster"),
        {},
        {}};
    for (const CommandEntry &entry : commandEntries()) {
        const QStringList words = entry.name.split(u' ');
        m_commands[find(words)->add_subcommand(words.last().toStdString(), entry.summary.toStdString())] =
            entry;
    }
}

CLI::App *CommandLine::find(const QStringList &words)
{
    CLI::App *command = &m_root;
    for (const QString &word : words) {
        const auto named =
            command->get_subcommands([&](const CLI::App *each) { return qt(each->get_name()) == word; });
        if (named.empty()) {
            break;
        }
        command = named.front();
    }
    return command;
}

std::vector<CLI::Option *> CommandLine::listedOptions(CLI::App *command)
{
    if (command->get_options().empty()) {
        for (const OptionEntry &entry : std::as_const(m_options)) {
            declareOption(command, entry);
        }
    }
    return command->get_options([](const CLI::Option *each) { return !each->get_group().empty(); });
}

void CommandLine::declareOption(CLI::App *command, const OptionEntry &entry)
{
    const QString name = entryOf(command).name;
    const bool hasEffect = entry.commands.contains(name);
    // Scripts pass one set of options to several commands, so more are accepted than the help lists.
    const bool isShared =
        entry.isCommon || (name.startsWith(u"fix ") && !entry.commands.filter(u"fix "_s).isEmpty());
    if (!hasEffect && !isShared) {
        return;
    }
    const auto take = [this, command, &entry](const CLI::results_t &values) {
        const CLI::Option *option = command->get_option(entry.name.section(u',', -1).toStdString());
        m_status = m_status.and_then([&] { return takeOption(entry, option, qt(values.front())); });
        takeOperands(command);
        return true;
    };
    CLI::Option *option =
        command->add_option(entry.name.toStdString(), CLI::callback_t(take), entry.summary.toStdString());
    option->expected(entry.value.isEmpty() || entry.value.startsWith(u'[') ? 0 : 1)->trigger_on_parse();
    option->option_text(entry.value.toStdString())->group(hasEffect ? "listed" : "");
    for (const QString &other : entry.excludes) {
        if (CLI::Option *excluded = command->get_option_no_throw(other.toStdString())) {
            option->excludes(excluded);
        }
    }
}

QString CommandLine::takeWord()
{
    QString word = nextWord();
    m_words.pop_back();
    return word;
}

/// Up to the next option.
void CommandLine::takeOperands(const CLI::App *command)
{
    const bool takesNodes = command->get_option_no_throw("--inventory") != nullptr;
    while (hasOperand()) {
        QStringList typed{takeWord()};
        if (takesNodes && typed.first() == u"ssh") {
            // `ssh -p 2222 -J bastion u@host` without quotes: up to the next option with two dashes.
            while (!m_words.empty() && !nextWord().startsWith(u"--") && nextWord() != u"ssh") {
                typed += takeWord();
            }
            m_arguments.targets += shellLine(typed);
        } else if (m_givenOptions.endsWith(u"--inventory"_s) && QFileInfo(typed.first()).isFile()) {
            m_arguments.inventoryFiles += typed;
        } else {
            m_arguments.targets += typed;
        }
        m_arguments.connectionWords += typed;
    }
    m_typedOption = nextWord();
    if (m_typedOption == u"--") {
        takeWord();
        while (!m_words.empty()) {
            m_arguments.connectionWords +=
                nextWord().startsWith(u'-') ? QStringList() : QStringList{nextWord()};
            m_arguments.targets += takeWord();
        }
    } else if (m_typedOption.endsWith(u'=') && m_typedOption.count(u'=') == 1) {
        m_words.insert(m_words.end() - 1, std::string()); // or `--case= NODE` would take NODE as the file
    }
}

Result<void> CommandLine::takeOption(const OptionEntry &entry, const CLI::Option *option,
                                     const QString &value)
{
    const QString name = qt(option->get_name());
    const bool isInline = m_typedOption.contains(u'=');
    m_givenOptions += name;
    if (entry.isForConnecting) {
        m_arguments.connectionWords += m_typedOption;
        m_arguments.connectionWords += QStringList(isInline || entry.value.isEmpty() ? 0 : 1, value);
    }
    if (const QString typed = m_typedOption.section(u'=', 0, 0); !option->check_name(typed.toStdString())) {
        return usageError(CliText::tr("unknown option %1; see gordianctl --help").arg(typed)); // `-qq`
    }
    if (isInline && entry.value.isEmpty()) {
        return usageError(CliText::tr("%1 takes no value").arg(name));
    }
    if (name != u"--json") {
        // A forgotten value must not swallow the next option, which may be --anonymize.
        const bool isOption =
            !isInline && !entry.value.isEmpty() && value.startsWith(u"--") && value != u"--";
        return isOption ? usageError(CliText::tr("%1 requires a value").arg(name)) : entry.set(value);
    }
    const QString file = m_typedOption.section(u'=', 1);
    return isInline ? usageCheck(!file.isEmpty(), CliText::tr("%1 requires a value").arg(name)).and_then([&] {
        return entry.set(file);
    })
                    : takeJsonFile().and_then(entry.set);
}

/// For `--json` without "=". Before the inputs, the next word is an input. After them, NAME.json is the
/// output. A word that could be meant either way is an error.
Result<QString> CommandLine::takeJsonFile()
{
    const QString next = nextWord();
    if (!hasOperand() || next == u"-") {
        return hasOperand() ? takeWord() : u"-"_s;
    }
    const bool isJson = next.endsWith(u".json", Qt::CaseInsensitive);
    const bool followsInputs = m_arguments.namesNodes() || !m_arguments.sourceFiles.isEmpty();
    if (!followsInputs && (!isJson || m_arguments.readsFiles())) {
        return u"-"_s;
    }
    const bool mayBeInput = m_arguments.command == Command::Triage && QFileInfo::exists(next);
    if (followsInputs && isJson && !mayBeInput) {
        return takeWord();
    }
    // The word is not quoted, because it may be an address with a password.
    return usageError(CliText::tr("the argument after --json could be an input or the output; use "
                                  "--json=FILE to write a file, or put --json last to print"));
}

/// The message for an option that `command` does not have.
QString CommandLine::unsupported(const CLI::App *command, const QString &word) const
{
    const QString name = word.section(u'=', 0, 0);
    const auto known = std::ranges::find(m_options, name, &OptionEntry::name);
    if (known == m_options.cend()) {
        return CliText::tr("unknown option %1; see gordianctl --help").arg(name);
    }
    const QString topic = known->commands.size() == 1 ? known->commands.first() : entryOf(command).name;
    return CliText::tr("this command does not support %1; see gordianctl %2 --help").arg(name, topic);
}

/// CLI11 has the names only in its message.
Result<void> checkExclusions(const CLI::App *command)
{
    for (const CLI::Option *option : command->get_options()) {
        for (const CLI::Option *other : option->get_excludes()) {
            if (!option->empty() && !other->empty()) {
                return usageError(CliText::tr("%1 and %2 are mutually exclusive")
                                      .arg(qt(option->get_name()), qt(other->get_name())));
            }
        }
    }
    return {};
}

Result<Arguments> CommandLine::parse(CLI::App *command, const QStringList &given)
{
    const CommandEntry entry = entryOf(command);
    m_arguments.command = entry.command;
    m_arguments.fixVerb = entry.fixVerb;
    m_arguments.isRecovery = entry.name == u"recover";
    m_arguments.isChange = entry.name == u"change";
    m_arguments.networkTests = entry.command != Command::Discover && !m_arguments.isRecovery;
    m_arguments.verbose = entry.name == u"network"; // its tables are what was asked for
    listedOptions(command);
    command->preparse_callback([this, command](std::size_t) {
        m_arguments.fix = m_arguments.isRecovery && hasOperand() ? takeWord() : QString();
        takeOperands(command);
    });
    std::transform(given.crbegin(), given.crend(), std::back_inserter(m_words),
                   std::mem_fn(&QString::toStdString));
    Result<void> parsed;
    try {
        m_root.parse(m_words);
    } catch (const CLI::ExcludesError &) {
        parsed = checkExclusions(command);
    } catch (const CLI::ArgumentMismatch &) {
        parsed = usageError(CliText::tr("%1 requires a value").arg(given.last()));
    } catch (const CLI::Error &) {
        parsed = usageError(CliText::tr("invalid arguments; see gordianctl --help"));
    }
    if (const auto unknown = m_root.remaining(true); !unknown.empty()) {
        return usageError(unsupported(command, qt(unknown.front())));
    }
    m_arguments.readsApi = entry.name == u"diagnose" && asksForApi(m_arguments);
    return m_status.and_then([&] { return parsed; })
        .and_then([&] { return checkArguments(m_arguments, entry.name, m_givenOptions); })
        .transform([&] { return m_arguments; });
}

QVector<TextLine> helpSection(const QString &title, const QVector<TextLine> &lines)
{
    if (lines.isEmpty()) {
        return {};
    }
    return QVector<TextLine>{{}, {Tone::Heading, 0, title}} + lines;
}

TextLine helpRow(const QString &name, const std::string &summary, int width)
{
    return {Tone::Plain, 2, (name + u' ').leftJustified(width) + qt(summary), width};
}

/// The arms of two `case` statements that set `offers`.
struct CompletionArms {
    QStringList byPreviousWord;
    QStringList byCommand;
};

void addCompletions(CommandLine &line, CLI::App *command, CompletionArms &arms)
{
    const auto arm = u"        %1) offers='%2' ;;\n"_s;
    const CommandEntry entry = line.entryOf(command);
    QStringList operands =
        entry.operands.isLower() ? entry.operands.split(u'|', Qt::SkipEmptyParts) : QStringList();
    for (CLI::App *below : command->get_subcommands({})) {
        operands += qt(below->get_name());
        addCompletions(line, below, arms);
    }
    if (!operands.isEmpty()) {
        arms.byPreviousWord +=
            arm.arg(entry.name.isEmpty() ? u"1:* | 2:help"_s : u"2:"_s + entry.name, operands.join(u' '));
    }
    QStringList options{u"--help"_s};
    for (const CLI::Option *option : line.listedOptions(command)) {
        options += qt(option->get_name());
        if (const QString value = qt(option->get_option_text()); value.contains(u'|')) {
            arms.byPreviousWord += arm.arg(u"*:"_s + options.last(), value.split(u'|').join(u' '));
        }
    }
    arms.byCommand +=
        arm.arg(entry.name.isEmpty() ? u"*"_s : u"'%1 '*"_s.arg(entry.name), options.join(u' '));
}

} // namespace

Result<Arguments> parseArguments(const QStringList &given)
{
    QStringList words = given;
    if (words.value(0) == u"--version" || words.value(0) == u"about") {
        words.first() = u"version"_s;
    }
    // Help is recognized before parsing, so that an incomplete command line does not prevent it.
    const QStringList options = words.mid(0, words.indexOf(u"--"));
    const bool beginsWithHelp = QStringList{u"help"_s, u"--help"_s, u"-h"_s}.contains(words.value(0));
    const bool wantsHelp =
        words.isEmpty() || beginsWithHelp || options.contains(u"--help") || options.contains(u"-h");
    words = words.mid(beginsWithHelp ? 1 : 0);
    CommandLine line;
    CLI::App *command = line.find(words);
    Arguments help;
    help.targets = line.entryOf(command).name.split(u' ', Qt::SkipEmptyParts);
    if (command->get_subcommands({}).empty()) {
        return wantsHelp ? help : line.parse(command, words);
    }
    const QString next = words.value(help.targets.size());
    if (wantsHelp && (next.isEmpty() || next.startsWith(u'-') || next == u"help")) {
        return help;
    }
    // A bare word is more likely a mistyped subcommand than a node.
    if (words.first() == u"fix" && next.contains(QRegularExpression(u"^-|[@.:]"_s))) {
        words.insert(1, u"apply"_s);
        return line.parse(line.find(words), words);
    }
    if (help.targets.isEmpty()) {
        return usageError(CliText::tr("unknown command \"%1\"; see gordianctl --help").arg(next));
    }
    return usageError(
        words.first() == u"fix"
            ? CliText::tr("fix takes list, plan, apply, status, resume, rollback, abandon, adopt or decline")
            : CliText::tr("clusters takes list, add, history, schedule, check, silence or remove"));
}

QVector<TextLine> helpLines(const QString &topic)
{
    constexpr int kCommandWidth = 16;
    constexpr int kOptionWidth = 23;
    CommandLine line;
    CLI::App *command = line.find(topic.split(u' '));
    const CommandEntry entry = line.entryOf(command);
    QVector<TextLine> commands;
    QStringList examples = entry.examples;
    for (const CLI::App *below : command->get_subcommands({})) {
        commands += helpRow(qt(below->get_name()), below->get_description(), kCommandWidth);
        examples += line.entryOf(below).examples.mid(0, examples.size() < 3 ? 1 : 0);
    }
    QVector<TextLine> options;
    for (const CLI::Option *option : line.listedOptions(command)) {
        const QString usage = qt(option->get_name() + ' ' + option->get_option_text());
        options += helpRow(usage.trimmed().replace(u" ["_s, u"["_s), option->get_description(), kOptionWidth);
    }
    const auto invocation = [](const QString &words) {
        return TextLine{Tone::Command, 2, QLatin1String("gordianctl ") + words.simplified()};
    };
    QVector<TextLine> invocations;
    std::ranges::transform(examples, std::back_inserter(invocations), invocation);
    QVector<TextLine> lines = QVector<TextLine>{{Tone::Plain, 0, entry.summary}}
        + helpSection(CliText::tr("Usage:"),
                      {invocation(QStringLiteral("%1 %2 [OPTION...]").arg(entry.name, entry.operands))})
        + helpSection(CliText::tr("Commands:"), commands) + helpSection(CliText::tr("Examples:"), invocations)
        + helpSection(CliText::tr("Options:"), options);
    if (entry.name.isEmpty()) {
        lines += helpSection(
            CliText::tr("Exit codes:"),
            {{Tone::Plain, 2,
              CliText::tr("0 healthy; 1 usage or internal error; 2 no node could be diagnosed; 3 failures "
                          "found; 4 only warnings; 5 partly checked, no problems found")}});
    }
    if (!commands.isEmpty()) {
        lines +=
            {{},
             {Tone::Plain, 0,
              CliText::tr(
                  "Add --help to a command for its options and examples. A NODE is [user@]host[:port].")}};
    }
    return lines;
}

QString completionScript(const QString &shell)
{
    CommandLine line;
    CompletionArms arms;
    addCompletions(line, line.find({}), arms);
    arms.byPreviousWord.removeDuplicates();
    const QString body = QStringLiteral("    case $position:$previous in\n%1    esac\n"
                                        "    [[ $current != -* ]] || case $command in\n%2    esac\n")
                             .arg(arms.byPreviousWord.join(QString()), arms.byCommand.join(QString()));
    const auto bash = QStringLiteral(R"sh(_gordianctl() {
    local offers='' position=$COMP_CWORD command="${COMP_WORDS[1]} ${COMP_WORDS[2]} "
    local current=$2 previous=$3
%1    COMPREPLY=($(compgen -W "$offers" -- "$current"))
}
complete -o default -F _gordianctl gordianctl
)sh");
    const auto zsh = QStringLiteral(R"sh(#compdef gordianctl
_gordianctl() {
    local offers='' position=$((CURRENT - 1)) command="$words[2] $words[3] "
    local current=$PREFIX previous=$words[CURRENT-1]
%1    compadd -- ${=offers} || _files
}
if [[ $funcstack[1] == _gordianctl ]]; then _gordianctl; return; fi
(($+functions[compdef])) || { autoload -U compinit; compinit; }
compdef _gordianctl gordianctl
)sh");
    return (shell == u"zsh" ? zsh : bash).arg(body);
}

} // namespace gordian
