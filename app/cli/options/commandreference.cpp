// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/commandreference.h"

#include "assistant/modelsettings.h"
#include "cli/clitext.h"
#include "cli/options/argumentchecks.h"
#include "session/clusters/schedule.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// `usage`: the name, then two spaces and the operands. `examples`: one per line.
CommandEntry command(Command kind, const QString &usage, const QString &summary, const QString &examples = {},
                     FixVerb verb = FixVerb::List)
{
    return {kind,
            usage.section(u"  "_s, 0, 0),
            usage.section(u"  "_s, 1),
            summary,
            examples.split(u'\n', Qt::SkipEmptyParts),
            verb};
}

QVector<CommandEntry> diagnosisCommands()
{
    return {
        command(Command::Diagnose, u"diagnose  [NODE... | KIND/NAME]"_s,
                CliText::tr("Connect to nodes, collect evidence and find the root cause"),
                u"diagnose admin@cp1 admin@w1:2222\ndiagnose --cluster prod\n"
                "diagnose ssh -p 2222 -J bastion admin@cp1\n"
                "diagnose --inventory hosts.ini --html report.html\ndiagnose --context prod\n"
                "diagnose pod/web-1 -n shop\ndiagnose --demo"_s),
        command(Command::Diagnose, u"network  NODE..."_s,
                CliText::tr("Diagnose nodes and test pod traffic, Services and DNS"),
                u"network --cluster prod"_s),
        command(Command::Diagnose, u"preflight  NODE..."_s,
                CliText::tr("Check an upgrade, a reboot or certificate expiry in advance"),
                u"preflight --cluster prod --upgrade 1.35\npreflight admin@cp1 admin@w1 --reboot w1\n"
                "preflight --cluster prod --certificates --ical expiry.ics"_s),
        command(Command::Fix, u"recover  [NAME NODE...]"_s,
                CliText::tr("Back up or recover etcd and the control plane"),
                u"recover\nrecover etcd-quorum --cluster prod --dry-run\n"
                "recover etcd-snapshot admin@cp1 --set download=etcd.db"_s,
                FixVerb::Apply),
        command(Command::Compare, u"compare  BEFORE AFTER"_s,
                CliText::tr("Show what changed between two saved checks"),
                u"compare before.gordian after.gordian"_s),
        command(Command::Mcp, u"mcp  [NODE...]"_s,
                CliText::tr("Let an AI assistant inspect nodes and propose changes, over MCP"),
                u"mcp --cluster prod\nmcp --from outage.gordian"_s),
        command(Command::SecondOpinion, u"second-opinion  NODE..."_s,
                CliText::tr("Ask your own language model about a diagnosis"),
                u"second-opinion admin@cp1 --endpoint URL --model NAME --save"_s),
        command(
            Command::Triage, u"triage  [CASE] [FILE...]"_s,
            CliText::tr("Diagnose logs, command output or support bundles; reads standard input by default"),
            u"triage kubelet.log --case outage.gordian\n"
            "triage outage.gordian output.txt --case outage.gordian\n"
            "triage --json support-bundle.tar.gz\ntriage transcripts/"_s),
    };
}

QVector<CommandEntry> otherCommands()
{
    return {
        command(Command::Fix, u"fix  [COMMAND] NODE..."_s,
                CliText::tr("Diagnose, preview and apply a fix; or manage fixes"), u"fix --cluster prod"_s),
        command(Command::Fix, u"change  NODE... --object KIND:NAME"_s,
                CliText::tr("Change a setting, file or object, with a preview and a rollback"),
                u"change admin@w1 --object setting:oom_score --in /etc/containerd/config.toml --to 0\n"
                "change admin@cp1 --object 'apiObject:ConfigMap kube-system/coredns' --do regenerate\n"
                "change --cluster prod --on w1 --object sysctl:net.ipv4.ip_forward --to 1 --dry-run"_s,
                FixVerb::Apply),
        command(Command::Clusters, u"clusters  COMMAND"_s, CliText::tr("Manage saved clusters")),
        command(Command::Report, u"report  CASE"_s,
                CliText::tr("Diagnose a saved case again and export a report"),
                u"report outage.gordian --html report.html --anonymize"_s),
        command(Command::Explain, u"explain  CASE|FILE..."_s,
                CliText::tr("Show the evidence for and against each cause"),
                u"explain outage.gordian --cause swap-enabled"_s),
        command(Command::Causes, u"causes  [ID|TEXT]"_s,
                CliText::tr("List the known causes, search them by error message, or show a runbook"),
                u"causes \"cni plugin not initialized\"\ncauses swap-enabled\ncauses --runbooks runbooks/"_s),
        command(Command::Discover, u"discover  NODE"_s, CliText::tr("List the other nodes of a cluster"),
                u"discover admin@cp1"_s),
        command(Command::Nodes, u"nodes  [NODE...]"_s,
                CliText::tr("Show how an inventory is parsed, without connecting"),
                u"nodes --inventory hosts.ini --json"_s),
        command(Command::Probes, u"probes"_s,
                CliText::tr("Print the commands that a diagnosis runs on a node"),
                u"probes\nprobes --script > collect.sh"_s),
        command(Command::Packs, u"packs"_s, CliText::tr("List and validate the knowledge packs"),
                u"packs --pack ./my-pack"_s),
        command(Command::Completion, u"completion  bash|zsh"_s,
                CliText::tr("Print a shell completion script"),
                u"completion bash >> ~/.bash_completion\ncompletion zsh > \"${fpath[1]}/_gordianctl\""_s),
        command(Command::Version, u"version"_s,
                CliText::tr("Print the versions of Gordian and its libraries"), u"version"_s),
    };
}

QVector<CommandEntry> subcommands()
{
    return {
        command(Command::Fix, u"fix list  NODE..."_s, CliText::tr("List the available fixes and their risks"),
                u"fix list admin@w1"_s, FixVerb::List),
        command(Command::Fix, u"fix plan  NODE..."_s,
                CliText::tr("Show every command and diff of a fix, without changing anything"),
                u"fix plan admin@w1 --fix swap-off"_s, FixVerb::Plan),
        command(Command::Fix, u"fix apply  NODE..."_s,
                CliText::tr("Preview a fix, confirm, apply and verify it; roll back on failure"),
                u"fix apply admin@w1 --fix swap-off\nfix apply admin@w1 --fix swap-off --yes HASH"_s,
                FixVerb::Apply),
        command(Command::Fix, u"fix status  [ID]"_s,
                CliText::tr("List applied fixes, or show the log of one"), u"fix status --json"_s,
                FixVerb::Status),
        command(Command::Fix, u"fix resume  ID"_s, CliText::tr("Continue an interrupted fix"),
                u"fix resume ID"_s, FixVerb::Resume),
        command(Command::Fix, u"fix rollback  ID"_s, CliText::tr("Roll back a fix"), u"fix rollback ID"_s,
                FixVerb::Rollback),
        command(Command::Fix, u"fix abandon  ID"_s,
                CliText::tr("Abandon an interrupted fix without rolling it back"), u"fix abandon ID"_s,
                FixVerb::Abandon),
        command(Command::Fix, u"fix decline  PROPOSAL"_s,
                CliText::tr("Decline what an AI assistant has proposed"), u"fix decline proposal-3fa9c1"_s,
                FixVerb::Decline),
        command(Command::Fix, u"fix adopt  NODE..."_s,
                CliText::tr("Take over fixes that were started from another workstation"),
                u"fix adopt admin@w1"_s, FixVerb::Adopt),
        command(Command::Clusters, u"clusters list"_s,
                CliText::tr("List saved clusters with their last result, worst first"), u"clusters list"_s),
        command(Command::ClustersAdd, u"clusters add  NAME NODE..."_s,
                CliText::tr("Save a cluster's nodes and SSH settings, without connecting"),
                u"clusters add prod admin@cp1 admin@w1 --jump bastion\n"
                "clusters add staging --inventory hosts.ini"_s),
        command(Command::ClustersHistory, u"clusters history  NAME"_s,
                CliText::tr("Show past checks and what changed, newest first"), u"clusters history prod"_s),
        command(Command::ClustersSchedule, u"clusters schedule  NAME"_s,
                CliText::tr("Set how often a cluster is checked"), u"clusters schedule prod --every 6h"_s),
        command(Command::ClustersCheck, u"clusters check  [NAME...]"_s,
                CliText::tr("Check these clusters, or those that are due, and report new findings"),
                u"clusters check prod\nclusters check --webhook-file hook.url --textfile gordian.prom"_s),
        command(Command::ClustersSilence, u"clusters silence  NAME FINDING"_s,
                CliText::tr("Stop reporting a warning for some time"),
                u"clusters silence prod 'host.disk@*' --for 7d --reason planned"_s),
        command(Command::ClustersRemove, u"clusters remove  NAME"_s,
                CliText::tr("Remove a saved cluster and its history"), u"clusters remove prod"_s),
    };
}

template <typename T> OptionSetter assign(T &target, T constant)
{
    return [&target, constant](const QString &) {
        target = constant;
        return Result<void>();
    };
}

/// A switch sets a bool, a list collects every value, and a string keeps the last.
template <typename T> OptionSetter into(T &target)
{
    return [&target](const QString &value) {
        if constexpr (std::is_same_v<T, bool>) {
            target = true;
        } else if constexpr (std::is_same_v<T, QStringList>) {
            target.append(value);
        } else {
            target = value;
        }
        return Result<void>();
    };
}

/// `usage`: the name, then the value. `commands` and `excludes` are separated by commas.
OptionEntry option(const QString &usage, const QString &commands, const OptionSetter &set,
                   const QString &summary, const QString &excludes = {})
{
    return {usage.section(u' ', 0, 0),
            usage.section(u' ', 1),
            commands.split(u','),
            set,
            summary,
            excludes.split(u',', Qt::SkipEmptyParts)};
}

OptionEntry descriptorOption(const QString &name, const QString &commands, std::optional<int> &target,
                             const QString &summary)
{
    const auto set = [&target, name](const QString &value) {
        bool isNumber = false;
        target = value.toInt(&isNumber);
        return usageCheck(
            isNumber && target >= 0,
            CliText::tr("%1 expects an open file descriptor number, got \"%2\"").arg(name, value));
    };
    return option(name + u" N"_s, commands, set, summary);
}

OptionSetter limit(std::optional<int> &target, int lowest)
{
    return [&target, lowest](const QString &value) {
        constexpr int kHighest = ModelSettings::kHighestLimit;
        bool isNumber = false;
        target = value.toInt(&isNumber);
        return usageCheck(
            isNumber && target >= lowest && target <= kHighest,
            CliText::tr("expected a number from %1 to %2, got %3").arg(lowest).arg(kHighest).arg(value));
    };
}

QVector<OptionEntry> marked(bool OptionEntry::*mark, QVector<OptionEntry> options)
{
    for (OptionEntry &each : options) {
        each.*mark = true;
    }
    return options;
}

/// The commands that options have in common.
struct Scopes {
    QString checks = u"diagnose,network,preflight"_s;
    QString demo = u"diagnose,network,discover,mcp,second-opinion,fix list,fix plan,fix apply,fix adopt"_s;
    QString nodes = demo + u",preflight,recover,change"_s;
    QString login = nodes + u",fix resume,fix rollback"_s;
    QString sudo = login + u",clusters add"_s;
    QString route = sudo + u",nodes"_s;
    QString fixes = u"recover,change,fix list,fix plan,fix apply,fix resume,fix rollback,fix adopt"_s;
    QString diagnoses = checks + u",triage,report,second-opinion"_s;
    QString reports = diagnoses + u",compare,recover,change,fix apply,fix status,fix resume,fix rollback"_s;
    QString all = route + u","_s + reports
        + u",explain,causes,probes,packs,fix abandon,fix decline,clusters list,clusters history,clusters "
          u"remove,"
          "clusters schedule,clusters check,clusters silence"_s;
};

QVector<OptionEntry> maintenanceOptions(Arguments &a)
{
    const auto upgrade = [&a](const QString &value) {
        a.change = {kUpgrade, value.mid(value.startsWith(u'v') ? 1 : 0)};
        return usageCheck(a.change.isValid(),
                          CliText::tr("--upgrade expects a Kubernetes version such as 1.35 or 1.35.2"));
    };
    const auto reboot = [&a](const QString &value) {
        const QString node = value.section(u'@', -1);
        a.change = {kReboot, {}};
        a.changeTarget = value == u"all" ? QString() : node;
        return usageCheck(!node.isEmpty(), CliText::tr("--reboot expects the name of a node, or all"));
    };
    const auto set = [&a](const QString &value) {
        a.answers.insert(value.section(u'=', 0, 0), value.section(u'=', 1));
        return usageCheck(value.indexOf(u'=') > 0,
                          CliText::tr("--set expects NAME=VALUE; see gordianctl recover"));
    };
    return marked(&OptionEntry::isForConnecting,
                  {option(u"--set NAME=VALUE"_s, u"recover,fix plan,fix apply"_s, set,
                          CliText::tr("Answer a question of the fix or recovery"))})
        + QList{
            option(u"--upgrade VERSION"_s, u"preflight"_s, upgrade,
                   CliText::tr("Check an upgrade to this Kubernetes version")),
            option(u"--reboot NODE"_s, u"preflight"_s, reboot,
                   CliText::tr("Check a reboot of this node, or of all nodes in turn (all)")),
            option(u"--certificates"_s, u"preflight"_s, assign(a.change, {kExpiry, {}}),
                   CliText::tr("List certificate expiry dates")),
            option(u"--dry-run"_s, u"recover,change"_s, assign(a.fixVerb, FixVerb::Plan),
                   CliText::tr("Show the plan and change nothing")),
            option(u"--confirm NAME"_s, u"recover,fix apply,fix resume"_s, into(a.confirmation),
                   CliText::tr("Pass the point of no return of the recovery with this name")),
            option(u"--fix ID"_s, u"fix plan,fix apply"_s, into(a.fix),
                   CliText::tr("The fix or recovery to use (default: the next step of the diagnosis)")),
            option(u"--yes HASH"_s, u"recover,change,fix apply"_s, into(a.yes),
                   CliText::tr("Apply the plan with this hash, as printed by the preview")),
        };
}

QVector<OptionEntry> changeOptions(Arguments &a)
{
    const auto object = [&a](const QString &value) {
        a.changeWords << u"--object="_s + value;
        // The node stays the same until --on names another. So --on may come before the first object.
        const Labels previous = a.changes.value(a.changes.size() - 1);
        a.changes.resize(a.changes.size() + (previous.isEmpty() || previous.contains(u"kind"_s) ? 1 : 0));
        a.changes.last() = {{u"node"_s, previous.value(u"node"_s)},
                            {u"kind"_s, value.section(u':', 0, 0)},
                            {u"name"_s, value.section(u':', 1)}};
        return usageCheck(value.indexOf(u':') > 0,
                          CliText::tr("--object expects KIND:NAME, such as flag:--node-ip"));
    };
    const auto member = [&a](const QString &usage, const QString &key, const QString &summary) {
        const QString name = usage.section(u' ', 0, 0);
        const auto set = [&a, name, key](const QString &value) {
            a.changeWords << name + u'=' + value;
            Labels &change = a.changes.isEmpty() ? a.changes.emplace_back() : a.changes.last();
            const bool isOwn = key == u"node" || (change.contains(u"kind"_s) && !change.contains(key));
            change.insert(key, value);
            return usageCheck(isOwn,
                              CliText::tr("%1 belongs to the --object before it, and only once").arg(name));
        };
        return option(usage, u"change"_s, set, summary);
    };
    return {
        option(u"--object KIND:NAME"_s, u"change"_s, object,
               CliText::tr("What to change (repeatable). KIND: setting, flag, file, unit, sysctl, module, "
                           "mount, image, link, route, rule, apiField, apiObject")),
        member(u"--on NODE"_s, u"node"_s, CliText::tr("Its node, if there are several")),
        member(u"--in CONTAINER"_s, u"in"_s, CliText::tr("The file or API object that has it")),
        member(u"--do OPERATION"_s, u"operation"_s,
               CliText::tr("set (default), remove, rename, replace, move, copy, fetch, mode, reinstall, "
                           "regenerate, restart, undo, revert")),
        member(u"--to VALUE"_s, u"value"_s, CliText::tr("The new value")),
        member(u"--to-file FILE"_s, u"file"_s, CliText::tr("Read the new value from this file")),
        member(u"--old TEXT"_s, u"current"_s, CliText::tr("The text to replace")),
    };
}

QVector<OptionEntry> scheduleOptions(Arguments &a)
{
    const auto duration = [&a](int lowest) {
        return [&a, lowest](const QString &value) {
            a.minutes = value == u"off" ? 0 : parseMinutes(value);
            return usageCheck(a.minutes == 0 || a.minutes >= lowest,
                              CliText::tr("expected off, or a time from %1m to 366d such as 6h; got \"%2\"")
                                  .arg(lowest)
                                  .arg(value));
        };
    };
    return {
        option(u"--every TIME"_s, u"clusters schedule"_s, duration(kMinScheduleMinutes),
               CliText::tr("Time between checks, such as 30m, 6h or 1d; or off")),
        option(u"--for TIME"_s, u"clusters silence"_s, duration(1),
               CliText::tr("How long the silence lasts; off ends it")),
        option(u"--reason TEXT"_s, u"clusters silence"_s, into(a.reason), CliText::tr("Why it is silenced")),
        option(u"--webhook-file FILE"_s, u"clusters check"_s, into(a.webhookFile),
               CliText::tr("Post new findings to the URL in this file")),
        option(u"--textfile FILE"_s, u"clusters check"_s, into(a.textfile),
               CliText::tr("Write metrics for the Prometheus node exporter")),
    };
}

QVector<OptionEntry> kubeconfigOptions(Arguments &a)
{
    return {
        option(u"--context NAME"_s, u"diagnose"_s, into(a.context),
               CliText::tr(
                   "Read the API through this kubeconfig context (default without nodes: the current one)")),
        option(u"--kubeconfig FILE"_s, u"diagnose"_s, into(a.kubeconfig),
               CliText::tr("Use this kubeconfig instead of your own")),
        option(u"-n,--namespace NAME"_s, u"diagnose"_s, into(a.space),
               CliText::tr("The namespace to diagnose, or that of KIND/NAME")),
    };
}

QVector<OptionEntry> assistantOptions(Arguments &a)
{
    const QString opinion = u"second-opinion"_s;
    const QString both = u"second-opinion,mcp"_s;
    return {
        option(u"--from FILE"_s, both, into(a.sourceFiles),
               CliText::tr("Use a saved case or a log instead of nodes")),
        option(u"--endpoint URL"_s, opinion, into(a.endpoint), CliText::tr("OpenAI-compatible base URL")),
        option(u"--model NAME"_s, opinion, into(a.model), CliText::tr("Model name")),
        descriptorOption(u"--api-key-fd"_s, opinion, a.apiKeyFd,
                         CliText::tr("Read the API key from this descriptor")),
        option(u"--save"_s, opinion, into(a.savesModel),
               CliText::tr("Save these settings, and the key in the keyring")),
        option(u"--question TEXT"_s, opinion, into(a.question),
               CliText::tr("Tell the model what you observe")),
        option(u"--max-tool-calls N"_s, opinion, limit(a.maxToolCalls, 0),
               CliText::tr("Limit the tool calls (default: 20)")),
        option(u"--timeout N"_s, opinion, limit(a.timeoutSeconds, 1),
               CliText::tr("Time limit in seconds (default: 300)")),
        option(u"--real-names"_s, opinion, into(a.sendsRealNames),
               CliText::tr("Do not anonymize what is sent")),
        option(u"--show-request"_s, opinion, into(a.showsRequest),
               CliText::tr("Print the request and send nothing")),
        option(u"--send"_s, opinion, into(a.sendsWithoutPrompt), CliText::tr("Send without confirmation")),
        option(u"--audit-log FILE"_s, both, into(a.auditLog), CliText::tr("Append tool calls to this file")),
    };
}

Result<void> addJumps(QVector<Endpoint> &jumps, const QString &hops)
{
    for (const QString &hop : hops.split(u',', Qt::SkipEmptyParts)) {
        jumps.append(parseEndpoint(hop));
        if (jumps.last().host.isEmpty()) {
            // The part before the @ may hold a password.
            return usageError(
                CliText::tr("--jump expects a comma-separated list of [user@]host[:port], got \"%1\"")
                    .arg(hop.section(u'@', -1)));
        }
    }
    return {};
}

QVector<OptionEntry> connectionOptions(Arguments &a, const Scopes &in)
{
    const auto timeout = [&a](const QString &value) {
        a.connectSeconds = value.toInt();
        return usageCheck(
            a.connectSeconds > 0,
            CliText::tr("--connect-timeout expects a number of seconds, got \"%1\"").arg(value));
    };
    return {
        option(u"--inventory FILE"_s, in.nodes + u",nodes,clusters add"_s, into(a.inventoryFiles),
               CliText::tr(
                   "Read nodes from an Ansible inventory, kubeconfig, SSH config or host list (repeatable)")),
        option(u"--local"_s, in.nodes, into(a.local), CliText::tr("Use this machine as the node")),
        option(u"--cluster NAME"_s, in.nodes, into(a.cluster),
               CliText::tr("Use the nodes of a saved cluster and record the check"),
               u"--inventory,--local"_s),
        option(u"--baseline CASE"_s,
               u"diagnose,network,mcp,second-opinion,change,fix list,fix plan,fix apply"_s,
               into(a.baselineFile),
               CliText::tr("Compare with this saved case instead of the last healthy check")),
        option(u"--identity FILE"_s, in.route, into(a.identityFiles),
               CliText::tr("Private key to try first (repeatable)")),
        option(u"--jump HOST[,HOST]"_s, in.route, std::bind_front(addJumps, std::ref(a.jumps)),
               CliText::tr("Jump hosts, in order")),
        option(u"--ssh-config FILE"_s, in.route, into(a.sshConfigFile),
               CliText::tr("SSH config, or none (default: ~/.ssh/config)")),
        option(u"--allow-command TEXT"_s, in.login, into(a.allowedCommands),
               CliText::tr("Run exactly this ProxyCommand or credential plugin without confirmation")),
        option(u"--known-hosts FILE"_s, in.login + u",clusters check"_s, into(a.knownHostsFile),
               CliText::tr("Trusted host keys (default: ~/.ssh/known_hosts)")),
        descriptorOption(u"--password-fd"_s, in.login, a.passwordFd,
                         CliText::tr("Read the SSH password from this file descriptor")),
        descriptorOption(u"--jump-password-fd"_s, in.login, a.jumpPasswordFd,
                         CliText::tr("Read the jump host passwords, one per line")),
        // The last of --sudo, --ask-sudo and --no-sudo wins, so one set in a script can be overridden.
        option(u"--sudo"_s, in.sudo, assign(a.sudo, SudoMode::IfPasswordless),
               CliText::tr("Use passwordless sudo where available (default)")),
        option(u"--ask-sudo"_s, in.sudo, assign(a.sudo, SudoMode::Ask),
               CliText::tr("Prompt for the sudo password if needed")),
        descriptorOption(u"--sudo-password-fd"_s, in.login, a.sudoPasswordFd,
                         CliText::tr("Read the sudo password from this file descriptor")),
        option(u"--no-sudo"_s, in.sudo, assign(a.sudo, SudoMode::Never), CliText::tr("Do not use sudo"),
               u"--sudo-password-fd"_s),
        option(u"--connect-timeout N"_s, in.login, timeout,
               CliText::tr("Connection timeout in seconds (default: 8); raise it for a slow node")),
    };
}

QVector<OptionEntry> collectionOptions(Arguments &a, const Scopes &in)
{
    const QString realNodes = u"--cluster,--local,--inventory,--identity,--jump,--ssh-config,--known-hosts,"
                              "--password-fd,--jump-password-fd,--sudo-password-fd"_s;
    const auto healthy = [&a](const QString &) {
        a.demo = a.healthyDemo = true;
        return Result<void>();
    };
    return marked(&OptionEntry::isForConnecting,
                  {option(u"--demo"_s, in.demo, into(a.demo), CliText::tr("Use the built-in demo node"),
                          realNodes)})
        + QList{
            option(u"--demo-healthy"_s, u"diagnose,network"_s, healthy,
                   CliText::tr("Use the built-in recording of a healthy cluster"), realNodes + u",--demo"_s),
            option(u"--no-network-tests"_s, in.checks + u",mcp,second-opinion,clusters check,"_s + in.fixes,
                   assign(a.networkTests, false), CliText::tr("Do not send test packets from existing pods")),
            option(u"--script"_s, u"probes"_s, into(a.asScript),
                   CliText::tr("Print a script to run on a node manually; triage reads its output")),
        };
}

QVector<OptionEntry> outputOptions(Arguments &a, const Scopes &in)
{
    Outputs &out = a.outputs;
    const auto json = [&out](const QString &file) {
        out.jsonToStandardOutput = Outputs::isStandardOutput(file);
        out.json = out.jsonToStandardOutput ? QString() : file;
        return Result<void>();
    };
    return {
        option(u"--cause ID"_s, u"explain"_s, into(a.cause), CliText::tr("Explain only this cause")),
        option(u"--runbooks DIRECTORY"_s, u"causes"_s, into(a.runbookDirectory),
               CliText::tr("Write the runbook of every cause to this directory")),
        option(u"--case FILE"_s, in.diagnoses + u",discover,fix status,"_s + in.fixes, into(out.caseFile),
               CliText::tr("Save the case to this file; another case in it is kept beside it")),
        option(u"--html FILE"_s, in.reports, into(out.html), CliText::tr("Write HTML; - is standard output")),
        option(u"--json [=FILE]"_s, in.reports + u",nodes,"_s + in.fixes, json,
               CliText::tr("Print JSON, or write it to FILE")),
        option(u"--markdown FILE"_s, in.reports + u",causes"_s, into(out.markdown),
               CliText::tr("Write Markdown; - is standard output"), u"--runbooks"_s),
        option(u"--pdf FILE"_s, in.reports, into(out.pdf), CliText::tr("Write PDF")),
        option(u"--ical FILE"_s, in.checks + u",report"_s, into(out.calendar),
               CliText::tr("Write certificate expiry dates as iCalendar")),
        option(u"--brief FILE"_s, in.diagnoses, into(out.brief),
               CliText::tr("Write a brief for an AI assistant")),
        option(u"--share-application-data"_s, in.diagnoses + u",mcp"_s, into(out.sharesApplicationData),
               CliText::tr("Let the model read application logs and ConfigMaps")),
        option(u"--appendix"_s, in.reports, into(out.appendix),
               CliText::tr("Include all findings, the timeline and the commands run")),
        option(u"--embed-case"_s, in.reports, into(out.embedCase),
               CliText::tr("Include the raw data in HTML and JSON, so that Gordian can reopen them")),
        option(u"--anonymize"_s, in.diagnoses, into(out.anonymize),
               CliText::tr("Replace names, IP addresses and accounts in reports")),
    };
}

QVector<OptionEntry> packOptions(Arguments &a, const Scopes &in)
{
    return marked(&OptionEntry::isCommon,
                  {option(u"--pack DIRECTORY"_s, in.all, into(a.packDirectories),
                          CliText::tr("Load additional knowledge packs (repeatable)"))})
        << option(u"--approve-pack HASH"_s, in.login + u",packs,probes"_s, into(a.approvedPacks),
                  CliText::tr("Approve a knowledge pack's commands; gordianctl packs prints the hash"));
}

QVector<OptionEntry> commonOptions(Arguments &a, const Scopes &in)
{
    const auto failOn = [&a](const QString &value) {
        a.failOn = value == u"warn" ? FailOn::Warn : FailOn::Fail;
        return usageCheck(value == u"warn" || value == u"fail",
                          CliText::tr("--fail-on expects warn or fail, got \"%1\"").arg(value));
    };
    const auto language = [&a](const QString &value) {
        static const QRegularExpression code(u"^[a-z]{2}$"_s);
        a.language = value;
        return usageCheck(
            code.match(value).hasMatch(),
            CliText::tr("--lang expects a two-letter language code such as en, got \"%1\"").arg(value));
    };
    return {
        option(u"--fail-on warn|fail"_s, in.checks + u",triage,report,explain"_s, failOn,
               CliText::tr("Minimum severity that results in exit code 3")),
        option(u"--lang en|ru"_s, in.all, language, CliText::tr("Output language")),
        option(u"-q,--quiet"_s, in.checks + u",recover,change,discover,fix apply,fix resume,fix rollback"_s,
               into(a.quiet), CliText::tr("Hide progress (also -q)")),
        option(u"--verbose"_s, in.checks + u",triage,report,recover,change,fix plan,fix apply"_s,
               into(a.verbose), CliText::tr("Print the whole diagnosis, and every script of a plan")),
        option(u"--log FILE"_s, in.all, into(a.logFile), CliText::tr("Write a debug log")),
    };
}

} // namespace

QVector<CommandEntry> commandEntries()
{
    return diagnosisCommands() + otherCommands() + subcommands();
}

QVector<OptionEntry> optionEntries(Arguments &arguments)
{
    const Scopes in;
    return changeOptions(arguments) + maintenanceOptions(arguments) + scheduleOptions(arguments)
        + assistantOptions(arguments) + kubeconfigOptions(arguments)
        + marked(&OptionEntry::isForConnecting, connectionOptions(arguments, in))
        + collectionOptions(arguments, in) + outputOptions(arguments, in)
        + marked(&OptionEntry::isForConnecting, packOptions(arguments, in))
        + marked(&OptionEntry::isCommon, commonOptions(arguments, in));
}

} // namespace gordian
