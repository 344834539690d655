// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "cli/options/commandreference.h"

#include "cli/clitext.h"
#include "cli/options/optionscope.h"

namespace gordian {

namespace {

QVector<CommandEntry> maintenanceCommands()
{
    return {
        {Command::Diagnose,
         QStringLiteral("preflight"),
         QStringLiteral("NODE..."),
         CliText::tr("Check an upgrade, a reboot or certificate expiry in advance"),
         {QStringLiteral("preflight --cluster prod --upgrade 1.35"),
          QStringLiteral("preflight admin@cp1 admin@w1 --reboot w1"),
          QStringLiteral("preflight --cluster prod --certificates --ical expiry.ics")}},
        {Command::Fix,
         QStringLiteral("recover"),
         QStringLiteral("[NAME NODE...]"),
         CliText::tr("Back up or recover etcd and the control plane"),
         {QStringLiteral("recover"), QStringLiteral("recover etcd-quorum --cluster prod --dry-run"),
          QStringLiteral("recover etcd-snapshot admin@cp1 --set download=etcd.db")}},
        {Command::Compare,
         QStringLiteral("compare"),
         QStringLiteral("BEFORE AFTER"),
         CliText::tr("Show what changed between two saved checks"),
         {QStringLiteral("compare before.gordian after.gordian")}},
    };
}

QVector<OptionEntry> maintenanceOptions()
{
    return {
        {QStringLiteral("--upgrade"), QStringLiteral("VERSION"),
         CliText::tr("Check an upgrade to this Kubernetes version")},
        {QStringLiteral("--reboot"), QStringLiteral("NODE"),
         CliText::tr("Check a reboot of this node, or of all nodes in turn (all)")},
        {QStringLiteral("--set"), QStringLiteral("NAME=VALUE"), CliText::tr("Set an option of the recovery")},
        {QStringLiteral("--dry-run"), {}, CliText::tr("Show the plan and change nothing")},
        {QStringLiteral("--show-script"),
         {},
         CliText::tr("Also show the shell functions that the steps call")},
        {QStringLiteral("--confirm"), QStringLiteral("NAME"),
         CliText::tr("Pass the point of no return of the recovery with this name")},
        {QStringLiteral("--certificates"), {}, CliText::tr("List certificate expiry dates")},
        {QStringLiteral("--ical"), QStringLiteral("FILE"),
         CliText::tr("Write certificate expiry dates as iCalendar")},
    };
}

QVector<CommandEntry> assistantCommands()
{
    return {{Command::Mcp,
             QStringLiteral("mcp"),
             QStringLiteral("[NODE...]"),
             CliText::tr("Serve read-only tools to an AI assistant over MCP"),
             {QStringLiteral("mcp --cluster prod"), QStringLiteral("mcp --from outage.gordian")}},
            {Command::SecondOpinion,
             QStringLiteral("second-opinion"),
             QStringLiteral("NODE..."),
             CliText::tr("Ask your own language model about a diagnosis"),
             {QStringLiteral("second-opinion admin@cp1 --endpoint URL --model NAME --save")}}};
}

QVector<OptionEntry> assistantOptions()
{
    return {
        {QStringLiteral("--from"), QStringLiteral("FILE"),
         CliText::tr("Use a saved case or a log instead of nodes")},
        {QStringLiteral("--endpoint"), QStringLiteral("URL"), CliText::tr("OpenAI-compatible base URL")},
        {QStringLiteral("--model"), QStringLiteral("NAME"), CliText::tr("Model name")},
        {QStringLiteral("--api-key-fd"), QStringLiteral("N"),
         CliText::tr("Read the API key from this descriptor")},
        {QStringLiteral("--save"), {}, CliText::tr("Save these settings, and the key in the keyring")},
        {QStringLiteral("--question"), QStringLiteral("TEXT"),
         CliText::tr("Tell the model what you observe")},
        {QStringLiteral("--max-tool-calls"), QStringLiteral("N"),
         CliText::tr("Limit the tool calls (default: 20)")},
        {QStringLiteral("--timeout"), QStringLiteral("N"),
         CliText::tr("Time limit in seconds (default: 300)")},
        {QStringLiteral("--real-names"), {}, CliText::tr("Do not anonymize what is sent")},
        {QStringLiteral("--share-application-data"),
         {},
         CliText::tr("Let the model read application logs and ConfigMaps")},
        {QStringLiteral("--show-request"), {}, CliText::tr("Print the request and send nothing")},
        {QStringLiteral("--send"), {}, CliText::tr("Send without confirmation")},
        {QStringLiteral("--audit-log"), QStringLiteral("FILE"),
         CliText::tr("Append tool calls to this file")},
        {QStringLiteral("--brief"), QStringLiteral("FILE"), CliText::tr("Write a brief for an AI assistant")},
    };
}

QVector<CommandEntry> topLevelCommands()
{
    return {
        {Command::Diagnose,
         QStringLiteral("diagnose"),
         QStringLiteral("NODE..."),
         CliText::tr("Connect to nodes, collect evidence and find the root cause"),
         {QStringLiteral("diagnose admin@cp1 admin@w1:2222"), QStringLiteral("diagnose --cluster prod"),
          QStringLiteral("diagnose ssh -p 2222 -J bastion admin@cp1"),
          QStringLiteral("diagnose --inventory hosts.ini --html report.html"),
          QStringLiteral("diagnose --demo")}},
        {Command::Diagnose,
         QStringLiteral("network"),
         QStringLiteral("NODE..."),
         CliText::tr("Diagnose nodes and test pod traffic, Services and DNS"),
         {QStringLiteral("network --cluster prod")}},
        {Command::Triage,
         QStringLiteral("triage"),
         QStringLiteral("[CASE] [FILE...]"),
         CliText::tr("Diagnose logs, command output or support bundles; reads standard input by default"),
         {QStringLiteral("triage kubelet.log --case outage.gordian"),
          QStringLiteral("triage outage.gordian output.txt --case outage.gordian"),
          QStringLiteral("triage --json support-bundle.tar.gz"), QStringLiteral("triage transcripts/")}},
        {Command::Fix,
         QStringLiteral("fix"),
         QStringLiteral("COMMAND"),
         CliText::tr("Preview, apply and roll back fixes"),
         {}},
        {Command::Clusters,
         QStringLiteral("clusters"),
         QStringLiteral("COMMAND"),
         CliText::tr("Manage saved clusters"),
         {}},
        {Command::Report,
         QStringLiteral("report"),
         QStringLiteral("CASE"),
         CliText::tr("Diagnose a saved case again and export a report"),
         {QStringLiteral("report outage.gordian --html report.html --anonymize")}},
        {Command::Explain,
         QStringLiteral("explain"),
         QStringLiteral("CASE|FILE..."),
         CliText::tr("Show the evidence for and against each cause"),
         {QStringLiteral("explain outage.gordian --cause swap-enabled")}},
        {Command::Causes,
         QStringLiteral("causes"),
         QStringLiteral("[ID|TEXT]"),
         CliText::tr("List the known causes, search them by error message, or show a runbook"),
         {QStringLiteral("causes \"cni plugin not initialized\""), QStringLiteral("causes swap-enabled"),
          QStringLiteral("causes --markdown runbooks/")}},
        {Command::Discover,
         QStringLiteral("discover"),
         QStringLiteral("NODE"),
         CliText::tr("List the other nodes of a cluster"),
         {QStringLiteral("discover admin@cp1")}},
        {Command::Nodes,
         QStringLiteral("nodes"),
         QStringLiteral("[NODE...]"),
         CliText::tr("Show how an inventory is parsed, without connecting"),
         {QStringLiteral("nodes --inventory hosts.ini --json")}},
        {Command::Probes,
         QStringLiteral("probes"),
         {},
         CliText::tr("Print the commands that a diagnosis runs on a node"),
         {QStringLiteral("probes"), QStringLiteral("probes --script > collect.sh")}},
        {Command::Packs,
         QStringLiteral("packs"),
         {},
         CliText::tr("List and validate the knowledge packs"),
         {QStringLiteral("packs --pack ./my-pack")}},
        {Command::Completion,
         QStringLiteral("completion"),
         QStringLiteral("bash|zsh"),
         CliText::tr("Print a shell completion script"),
         {QStringLiteral("completion bash >> ~/.bash_completion"),
          QStringLiteral("completion zsh > \"${fpath[1]}/_gordianctl\"")}},
        {Command::Version,
         QStringLiteral("version"),
         {},
         CliText::tr("Print the versions of Gordian and its libraries"),
         {QStringLiteral("version")}},
    };
}

QVector<CommandEntry> fixCommands()
{
    return {
        {Command::Fix,
         QStringLiteral("fix list"),
         QStringLiteral("NODE..."),
         CliText::tr("List the available fixes and their risks"),
         {QStringLiteral("fix list admin@w1")}},
        {Command::Fix,
         QStringLiteral("fix plan"),
         QStringLiteral("NODE..."),
         CliText::tr("Show every command and diff of a fix, without changing anything"),
         {QStringLiteral("fix plan admin@w1 --fix swap-off")}},
        {Command::Fix,
         QStringLiteral("fix apply"),
         QStringLiteral("NODE... --fix ID"),
         CliText::tr("Preview a fix, confirm, apply and verify it; roll back on failure"),
         {QStringLiteral("fix apply admin@w1 --fix swap-off"),
          QStringLiteral("fix apply admin@w1 --fix swap-off --yes HASH")}},
        {Command::Fix,
         QStringLiteral("fix status"),
         QStringLiteral("[ID]"),
         CliText::tr("List applied fixes, or show the log of one"),
         {QStringLiteral("fix status --json -")}},
        {Command::Fix,
         QStringLiteral("fix resume"),
         QStringLiteral("ID"),
         CliText::tr("Continue an interrupted fix"),
         {QStringLiteral("fix resume ID")}},
        {Command::Fix,
         QStringLiteral("fix rollback"),
         QStringLiteral("ID"),
         CliText::tr("Roll back a fix"),
         {QStringLiteral("fix rollback ID")}},
        {Command::Fix,
         QStringLiteral("fix abandon"),
         QStringLiteral("ID"),
         CliText::tr("Abandon an interrupted fix without rolling it back"),
         {QStringLiteral("fix abandon ID")}},
        {Command::Fix,
         QStringLiteral("fix adopt"),
         QStringLiteral("NODE..."),
         CliText::tr("Take over fixes that were started from another workstation"),
         {QStringLiteral("fix adopt admin@w1")}},
    };
}

QVector<CommandEntry> clustersCommands()
{
    return {
        {Command::Clusters,
         QStringLiteral("clusters list"),
         {},
         CliText::tr("List saved clusters with their last result, worst first"),
         {QStringLiteral("clusters list")}},
        {Command::ClustersAdd,
         QStringLiteral("clusters add"),
         QStringLiteral("NAME NODE..."),
         CliText::tr("Save a cluster's nodes and SSH settings, without connecting"),
         {QStringLiteral("clusters add prod admin@cp1 admin@w1 --jump bastion"),
          QStringLiteral("clusters add staging --inventory hosts.ini")}},
        {Command::ClustersHistory,
         QStringLiteral("clusters history"),
         QStringLiteral("NAME"),
         CliText::tr("Show past checks and what changed, newest first"),
         {QStringLiteral("clusters history prod")}},
        {Command::ClustersRemove,
         QStringLiteral("clusters remove"),
         QStringLiteral("NAME"),
         CliText::tr("Remove a saved cluster and its history"),
         {QStringLiteral("clusters remove prod")}},
    };
}

QVector<OptionEntry> connectionOptions()
{
    return {
        {QStringLiteral("--cluster"), QStringLiteral("NAME"),
         CliText::tr("Use the nodes of a saved cluster and record the check")},
        {QStringLiteral("--inventory"), QStringLiteral("FILE"),
         CliText::tr(
             "Read nodes from an Ansible inventory, kubeconfig, SSH config or host list (repeatable)")},
        {QStringLiteral("--local"), {}, CliText::tr("Use this machine as the node")},
        {QStringLiteral("--demo"), {}, CliText::tr("Use the built-in demo node")},
        {QStringLiteral("--demo-healthy"),
         {},
         CliText::tr("Use the built-in recording of a healthy cluster")},
        {QStringLiteral("--identity"), QStringLiteral("FILE"),
         CliText::tr("Private key to try first (repeatable)")},
        {QStringLiteral("--jump"), QStringLiteral("HOST[,HOST]"), CliText::tr("Jump hosts, in order")},
        {QStringLiteral("--ssh-config"), QStringLiteral("FILE"),
         CliText::tr("SSH config, or none (default: ~/.ssh/config)")},
        {QStringLiteral("--allow-command"), QStringLiteral("TEXT"),
         CliText::tr("Run exactly this ProxyCommand without confirmation")},
        {QStringLiteral("--known-hosts"), QStringLiteral("FILE"),
         CliText::tr("Trusted host keys (default: ~/.ssh/known_hosts)")},
        {QStringLiteral("--password-fd"), QStringLiteral("N"),
         CliText::tr("Read the SSH password from this file descriptor")},
        {QStringLiteral("--jump-password-fd"), QStringLiteral("N"),
         CliText::tr("Read the jump host passwords, one per line")},
        {QStringLiteral("--sudo"), {}, CliText::tr("Use passwordless sudo where available (default)")},
        {QStringLiteral("--ask-sudo"), {}, CliText::tr("Prompt for the sudo password if needed")},
        {QStringLiteral("--sudo-password-fd"), QStringLiteral("N"),
         CliText::tr("Read the sudo password from this file descriptor")},
        {QStringLiteral("--no-sudo"), {}, CliText::tr("Do not use sudo")},
        {QStringLiteral("--no-network-tests"),
         {},
         CliText::tr("Do not send test packets from existing pods")},
        {QStringLiteral("--connect-timeout"), QStringLiteral("N"),
         CliText::tr("Connection timeout in seconds (default: 8); raise it for a slow node")},
    };
}

QVector<OptionEntry> otherOptions()
{
    return {
        {QStringLiteral("--fix"), QStringLiteral("ID"),
         CliText::tr(
             "The fix to use. fix apply requires it; fix plan otherwise shows the first one offered")},
        {QStringLiteral("--yes"), QStringLiteral("HASH"),
         CliText::tr("Apply the plan with this hash, as printed by the preview")},
        {QStringLiteral("--cause"), QStringLiteral("ID"), CliText::tr("Explain only this cause")},
        {QStringLiteral("--script"),
         {},
         CliText::tr("Print a script to run on a node manually; triage reads its output")},
        {QStringLiteral("--case"), QStringLiteral("FILE"),
         CliText::tr("Save the case to this file, replacing any case in it")},
        {QStringLiteral("--html"), QStringLiteral("FILE"), CliText::tr("Write HTML; - is standard output")},
        {QStringLiteral("--json"), QStringLiteral("FILE"),
         CliText::tr("Write JSON; - is standard output. triage, nodes and compare take no FILE")},
        {QStringLiteral("--markdown"), QStringLiteral("FILE"),
         CliText::tr("Write Markdown; - is standard output. causes takes a directory")},
        {QStringLiteral("--pdf"), QStringLiteral("FILE"), CliText::tr("Write PDF")},
        {QStringLiteral("--appendix"),
         {},
         CliText::tr("Include all findings, the timeline and the commands run")},
        {QStringLiteral("--embed-case"),
         {},
         CliText::tr("Include the raw data in HTML and JSON, so that Gordian can reopen them")},
        {QStringLiteral("--anonymize"),
         {},
         CliText::tr("Replace names, IP addresses and accounts in reports")},
        {QStringLiteral("--fail-on"), QStringLiteral("warn|fail"),
         CliText::tr("Minimum severity that results in exit code 3")},
        {QStringLiteral("--lang"), QStringLiteral("en|ru"), CliText::tr("Output language")},
        {QStringLiteral("--pack"), QStringLiteral("DIRECTORY"),
         CliText::tr("Load additional knowledge packs (repeatable)")},
        {QStringLiteral("--approve-pack"), QStringLiteral("HASH"),
         CliText::tr("Approve a knowledge pack's commands; gordianctl packs prints the hash")},
        {QStringLiteral("--quiet"), {}, CliText::tr("Hide progress (also -q)")},
        {QStringLiteral("--log"), QStringLiteral("FILE"), CliText::tr("Write a debug log")},
    };
}

/// Scripts pass one set of options to several commands, so more are accepted than help lists.
bool hasEffect(const QString &option, const CommandEntry &entry)
{
    static const struct {
        QString options;
        QString commands; ///< "plan" is `fix plan`
    } limits[] = {
        {QStringLiteral("--upgrade --reboot --certificates"), QStringLiteral("preflight")},
        {QStringLiteral("--demo --demo-healthy"),
         QStringLiteral("diagnose network mcp second-opinion discover fix list plan apply adopt")},
        {QStringLiteral("--fail-on"), QStringLiteral("diagnose network preflight triage report explain")},
        {QStringLiteral("--quiet"),
         QStringLiteral("diagnose network preflight recover discover fix apply resume rollback")},
        {QStringLiteral("--fix"), QStringLiteral("fix plan apply")},
        {QStringLiteral("--yes"), QStringLiteral("fix apply recover")},
        {QStringLiteral("--set --dry-run --show-script"), QStringLiteral("recover")},
        {QStringLiteral("--confirm"), QStringLiteral("fix resume recover")},
        {QStringLiteral("--inventory --cluster --local"),
         QStringLiteral("diagnose network preflight recover discover mcp second-opinion nodes clusters add "
                        "fix list plan apply adopt")},
        {QStringLiteral("--html --markdown --pdf --appendix --embed-case"),
         QStringLiteral("diagnose network preflight recover triage report compare second-opinion causes fix "
                        "apply resume "
                        "rollback status")},
    };
    const QString verb = entry.name.section(u' ', -1);
    for (const auto &limit : limits) {
        if (limit.options.split(u' ').contains(option)) {
            return limit.commands.split(u' ').contains(verb);
        }
    }
    // These two work on the local journal.
    const QVector<Command> commands = commandsAccepting(option);
    return commands.isEmpty()
        || (verb == u"status" ? commands.contains(Command::Report) : verb != u"abandon");
}

} // namespace

QVector<CommandEntry> subcommandsOf(const QString &parent)
{
    const QVector<CommandEntry> top = topLevelCommands();
    return parent.isEmpty()     ? top.first(2) + maintenanceCommands() + assistantCommands() + top.mid(2)
        : parent == u"fix"      ? fixCommands()
        : parent == u"clusters" ? clustersCommands()
                                : QVector<CommandEntry>();
}

QVector<OptionEntry> optionsOfCommand(const CommandEntry &entry)
{
    const Command command = entry.command;
    QVector<OptionEntry> options =
        maintenanceOptions() + assistantOptions() + connectionOptions() + otherOptions();
    options.removeIf([&](const OptionEntry &option) {
        const QVector<Command> commands = commandsAccepting(option.name);
        return commands.isEmpty() ? command == Command::Version || command == Command::Completion
                                  : !commands.contains(command);
    });
    options.removeIf([&](const OptionEntry &option) { return !hasEffect(option.name, entry); });
    return options;
}

} // namespace gordian
