// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of Phrases that explains why a node was unreachable: one sentence and one hint per layer.

#include "report/phrases.h"

#include "casefile/caserecords.h"

#include <QRegularExpression>
#include <QtGlobal>

#include <algorithm>
#include <iterator>

namespace gordian {

namespace {

struct LayerMessages {
    const char *title; ///< %1 is the hop
    const char *advice; ///< %1 is the hop, %2 the known_hosts file
};

// In the order of ConnectLayer.
const LayerMessages kLayers[] = {
    {QT_TRANSLATE_NOOP("report", "Cannot use the SSH config for %1"),
     QT_TRANSLATE_NOOP("report",
                       "Fix the SSH config line shown below, or enter the node as user@address so the line "
                       "is not needed. Directives that may restrict access are never ignored. To use another "
                       "config, enter the node as ssh -F FILE NODE.")},
    {QT_TRANSLATE_NOOP("report", "Cannot resolve hostname %1"),
     QT_TRANSLATE_NOOP("report",
                       "Check the spelling, or use the node's IP address. If the name resolves only "
                       "internally, use a jump host.")},
    {QT_TRANSLATE_NOOP("report", "Connection refused by %1"),
     QT_TRANSLATE_NOOP("report",
                       "The host is reachable, but nothing is listening on this port. Check the port, and "
                       "run on the host's console: systemctl status ssh sshd")},
    {QT_TRANSLATE_NOOP("report", "%1 is unreachable"),
     QT_TRANSLATE_NOOP("report",
                       "No route to host, or a firewall rejects the connection. Check that the host is up "
                       "and you are on the right network or VPN.")},
    {QT_TRANSLATE_NOOP("report", "Connection to %1 timed out"),
     QT_TRANSLATE_NOOP("report",
                       "The host is down, the address is wrong, or a firewall drops the packets. Check the "
                       "address, VPN and firewall; you may need a jump host.")},
    {QT_TRANSLATE_NOOP("report", "%1 is not an SSH server or closed the connection immediately"),
     QT_TRANSLATE_NOOP("report",
                       "Check the port. If it is correct, the server may be limiting new connections "
                       "(MaxStartups) or blocking your IP address (fail2ban). Retry in a minute.")},
    {QT_TRANSLATE_NOOP("report", "No matching SSH algorithm for %1"),
     QT_TRANSLATE_NOOP("report",
                       "Client and server algorithms are listed below. Upgrade whichever is older, the "
                       "client or the server, or allow one of the server's algorithms for this host in the "
                       "SSH config (KexAlgorithms, HostKeyAlgorithms, Ciphers).")},
    {QT_TRANSLATE_NOOP("report", "Unknown host key for %1"),
     QT_TRANSLATE_NOOP("report",
                       "Verify the fingerprint on the host's console (ssh-keygen -lf "
                       "/etc/ssh/ssh_host_ed25519_key.pub), then accept the key when prompted. "
                       "Without a terminal, add it to known_hosts first.")},
    {QT_TRANSLATE_NOOP("report", "Host key for %1 has changed"),
     QT_TRANSLATE_NOOP(
         "report",
         "The host was reinstalled, or this is a man-in-the-middle attack. Contact the host's administrator. "
         "Remove the old key only after verifying the new one: ssh-keygen -f %2 -R '%1'")},
    {QT_TRANSLATE_NOOP("report", "Host key for %1 was rejected"),
     QT_TRANSLATE_NOOP("report",
                       "This key is revoked in known_hosts or the SSH config. Contact the host's "
                       "administrator before continuing.")},
    {QT_TRANSLATE_NOOP("report", "Authentication failed for %1"),
     QT_TRANSLATE_NOOP("report",
                       "Check the username first. Then add the key to the agent (ssh-add), specify another "
                       "key file, or have the key added to ~/.ssh/authorized_keys on the host.")},
    {QT_TRANSLATE_NOOP("report", "Jump host refused forwarding to %1"),
     QT_TRANSLATE_NOOP("report",
                       "AllowTcpForwarding or PermitOpen on the jump host blocks TCP forwarding, or the next "
                       "hop is unreachable. Try connecting from the jump host.")},
    {QT_TRANSLATE_NOOP("report", "ProxyCommand for %1 did not reach an SSH server"),
     QT_TRANSLATE_NOOP("report",
                       "The command's output, if any, is shown below. Try ssh in a terminal: the "
                       "ProxyCommand binary may be missing or may require you to log in first.")},
    {QT_TRANSLATE_NOOP("report", "The login shell on %1 does not run commands"),
     QT_TRANSLATE_NOOP(
         "report",
         "Log in as a user with a POSIX shell (sh). Restricted and menu shells are not supported.")},
    {QT_TRANSLATE_NOOP("report", "Wrong sudo password on %1"),
     QT_TRANSLATE_NOOP("report", "Retry, or continue without root; Gordian will list the skipped checks.")},
    {QT_TRANSLATE_NOOP("report", "Disk full on %1: cannot start a shell"),
     QT_TRANSLATE_NOOP("report",
                       "Free up space from the console (journalctl --vacuum-size=200M, old images and logs), "
                       "then diagnose again. A full disk is enough to stop etcd and the kubelet.")},
    {QT_TRANSLATE_NOOP("report", "Connection to %1 lost"),
     QT_TRANSLATE_NOOP("report",
                       "Partial data was kept. Diagnose the node again; if the connection keeps dropping, "
                       "check for high load, network issues and reboots.")},
    {QT_TRANSLATE_NOOP("report", "%1 is slow or overloaded and stopped responding"),
     QT_TRANSLATE_NOOP("report",
                       "Any data collected so far was kept. Check the node's CPU, memory and disks from its "
                       "console, then diagnose again.")},
    {QT_TRANSLATE_NOOP("report", "Output from %1 exceeded the size limit"),
     QT_TRANSLATE_NOOP("report",
                       "Only partial data was collected. Diagnose this node separately, check what is "
                       "flooding its logs, and verify its address.")},
    {QT_TRANSLATE_NOOP("report", "Connection to %1 canceled"),
     QT_TRANSLATE_NOOP("report", "You can retry at any time.")},
    {QT_TRANSLATE_NOOP("report", "Internal error while connecting to %1"),
     QT_TRANSLATE_NOOP("report", "Retry. If the error persists, report it with the details below.")},
};
static_assert(std::size(kLayers) == static_cast<size_t>(ConnectLayer::Internal) + 1);

struct RuleMessage {
    const char *rule; ///< prefix of the failure's detail
    const char *advice; ///< as in LayerMessages
};

const char *const kAddManually = QT_TRANSLATE_NOOP(
    "report",
    "The SSH config does not allow accepting a new key here. Verify the fingerprint on the host's console "
    "(ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub) and add the key to known_hosts manually.");

// Rules whose advice differs from their layer's.
const RuleMessage kRules[] = {
    {"ansible_",
     QT_TRANSLATE_NOOP(
         "report",
         "The inventory uses an unsupported connection method for this node. Specify the node directly, with "
         "its jump host if any (--jump), or define the connection in the SSH config.")},
    {"symbolic link: ",
     QT_TRANSLATE_NOOP(
         "report",
         "A symlink next to the inventory could point to any of your files, so it is not read. If you trust "
         "it, replace it with a copy, or use the output of ansible-inventory --list.")},
    {"unread variables: ",
     QT_TRANSLATE_NOOP(
         "report",
         "This file could set the address or the account of the node, and was not read. Correct it, specify "
         "the "
         "node directly, or use the output of ansible-inventory --list, which can decrypt a vault.")},
    {"template in ",
     QT_TRANSLATE_NOOP("report",
                       "Only Ansible can resolve this template. Set a literal value in the inventory, or "
                       "specify the node directly.")},
    {"ProxyCommand ",
     QT_TRANSLATE_NOOP(
         "report",
         "The command below would run on this computer with your privileges. Review it and, if it is yours, "
         "approve it in the app, at the gordianctl prompt, or with --allow-command.")},
    {"Match: ",
     QT_TRANSLATE_NOOP("report",
                       "Evaluating this SSH config line requires running a command, which Gordian does not "
                       "do. Specify the settings explicitly (ssh -J JUMP -p PORT USER@HOST), or use another "
                       "config (ssh -F FILE NODE).")},
    {"StrictHostKeyChecking", kAddManually},
    {"BatchMode", kAddManually},
    {"UserKnownHostsFile", kAddManually},
    {"@cert-authority",
     QT_TRANSLATE_NOOP(
         "report",
         "According to known_hosts, this host should present a certificate, but it has no valid one. Reissue "
         "the certificate (ssh-keygen -s CA -h -I NAME -n NAME KEY.pub, then set HostCertificate in "
         "sshd_config), or verify the fingerprint and add the key to known_hosts.")},
};

const char *adviceOf(const ConnectFailure &failure)
{
    const auto *rule = std::find_if(std::begin(kRules), std::end(kRules), [&](const RuleMessage &words) {
        return failure.detail.startsWith(QLatin1String(words.rule));
    });
    return rule != std::end(kRules) ? rule->advice : kLayers[static_cast<int>(failure.layer)].advice;
}

QString hopName(const Endpoint &hop)
{
    return hop.display().isEmpty() ? QStringLiteral("?") : hop.display();
}

/// How known_hosts and ssh-keygen -R write a host: with brackets when the port is not 22.
QString knownHostsName(const Endpoint &hop)
{
    return hop.port == 0 || hop.port == 22 ? hop.host : QStringLiteral("[%1]:%2").arg(hop.host).arg(hop.port);
}

/// For a command that the user may copy: a saved case can hold any text here.
QString wordOr(const QString &text, const char *placeholder)
{
    static const QRegularExpression word(QStringLiteral(R"(\A[\p{L}\w~/.:@%+\[\]-]++\z)"));
    return text.contains(word) ? text : QLatin1String(placeholder);
}

} // namespace

Phrases::Explanation Phrases::failure(const ConnectFailure &failure) const
{
    const LayerMessages &words = kLayers[static_cast<int>(failure.layer)];
    const auto listed = [](const QString &label, const QStringList &values) {
        return values.isEmpty() ? QString()
                                : QStringLiteral("%1: %2").arg(label, values.join(QStringLiteral(", ")));
    };
    QStringList details{storedDetail(failure),
                        listed(say(QT_TRANSLATE_NOOP("report", "Client offers")), failure.ours),
                        listed(say(QT_TRANSLATE_NOOP("report", "Server offers")), failure.theirs),
                        listed(say(QT_TRANSLATE_NOOP("report", "Server accepts")), failure.methods),
                        listed(say(QT_TRANSLATE_NOOP("report", "Tried")), failure.tried)};
    if (!failure.offered.sha256.isEmpty()) {
        details << say(QT_TRANSLATE_NOOP("report", "Presented key: %1 %2"))
                       .arg(failure.offered.type, failure.offered.sha256);
    }
    if (!failure.known.sha256.isEmpty()) {
        details << say(QT_TRANSLATE_NOOP("report", "Known key: %1 %2"))
                       .arg(failure.known.type, failure.known.sha256);
    }
    if (failure.knownHostsLine > 0) {
        details << say(QT_TRANSLATE_NOOP("report", "In %1, line %2"))
                       .arg(failure.knownHostsFile)
                       .arg(failure.knownHostsLine);
    }
    details.removeAll(QString());
    Explanation explanation;
    explanation.title =
        translate(commandToApprove(failure).isEmpty()
                      ? words.title
                      : QT_TRANSLATE_NOOP("report", "The command to connect to %1 is not approved"))
            .arg(hopName(failure.layer == ConnectLayer::Name ? Endpoint{{}, failure.hop.host, 0}
                                                             : failure.hop));
    explanation.detail = details.join(QLatin1Char('\n'));
    const QString file =
        failure.knownHostsFile.isEmpty() ? QStringLiteral("~/.ssh/known_hosts") : failure.knownHostsFile;
    const QString advice = translate(adviceOf(failure));
    explanation.advice = advice.contains(QLatin1String("%1"))
        ? advice.arg(wordOr(knownHostsName(failure.hop), "HOST"), wordOr(file, "FILE"))
        : advice;
    // An overloaded node can run into each of these timeouts.
    if (QList{ConnectLayer::Banner, ConnectLayer::LinkLost, ConnectLayer::NoResponse}.contains(
            failure.layer)) {
        explanation.advice += u' '
            + say(QT_TRANSLATE_NOOP(
                "report",
                "To wait longer for a slow node, set ConnectTimeout=60 in the ssh command or the "
                "SSH config (--connect-timeout 60 in gordianctl)."));
    }
    return explanation;
}

QStringList Phrases::way(const NodeRoute &way) const
{
    if (way.refusal) {
        const Explanation reportedInfo = failure(*way.refusal);
        return {say(QT_TRANSLATE_NOOP("report", "will be skipped: %1")).arg(reportedInfo.detail),
                reportedInfo.advice};
    }
    QStringList hops;
    for (const Endpoint &hop : way.hops) {
        hops.append(hop.display());
    }
    QStringList lines{hops.takeLast()};
    if (!way.keys.isEmpty()) {
        lines.append(say(QT_TRANSLATE_NOOP("report", "key %1")).arg(way.keys.join(QStringLiteral(", "))));
    }
    if (!way.command.isEmpty()) {
        lines.append(say(QT_TRANSLATE_NOOP("report", "via command (needs approval): %1")).arg(way.command));
    }
    if (!hops.isEmpty()) {
        lines.append(say(QT_TRANSLATE_NOOP("report", "via %1")).arg(hops.join(QStringLiteral(", "))));
    }
    return lines;
}

QString Phrases::leftOut(const SkippedHost &left) const
{
    // In the order of SkippedHost::Why.
    static const char *const reasons[] = {
        QT_TRANSLATE_NOOP("report", "%1 is a code hosting service"),
        QT_TRANSLATE_NOOP("report", "%1 is used only as a jump host"),
        QT_TRANSLATE_NOOP("report", "%1 refers to the local host; if it is a node, specify its IP address"),
        QT_TRANSLATE_NOOP("report", "%1 is not in the current kubeconfig context"),
        QT_TRANSLATE_NOOP(
            "report",
            "%1 is a cloud or Rancher endpoint, not a node; list nodes with kubectl get nodes -o wide"),
        QT_TRANSLATE_NOOP("report", "%1 is the same node as %2"),
        QT_TRANSLATE_NOOP("report", "%1 is encrypted; any connection settings in it are not applied"),
        QT_TRANSLATE_NOOP("report", "%1 is encrypted, so its hosts are not contacted"),
        QT_TRANSLATE_NOOP("report", "%1 is not a valid YAML mapping, so its hosts are not contacted"),
        QT_TRANSLATE_NOOP("report", "%1 cannot be read, so its hosts are not contacted"),
        QT_TRANSLATE_NOOP("report", "%1 is too large, so its hosts are not contacted"),
        QT_TRANSLATE_NOOP("report", "%1 is behind a symlink, so its hosts are not contacted"),
    };
    const QString words = translate(reasons[static_cast<int>(left.why)]);
    return left.why == SkippedHost::Why::SameMachine ? words.arg(left.name, left.instead)
                                                     : words.arg(left.name);
}

QString Phrases::sudoersLines(const QString &account) const
{
    // Users paste these lines into a file that grants privileges, so the account reported by the node must be
    // a plain name.
    static const QRegularExpression form(QStringLiteral(R"(\A[\w.][\w.@-]*\$?\z)"));
    const QString name = form.match(account).hasMatch() ? account : QStringLiteral("ACCOUNT");
    // sudo compares the path that it resolves; /bin and /usr/bin are the same directory only on some systems.
    return QStringLiteral(
               "# %1\n# %2\nDefaults:%3 !requiretty\n%3 ALL=(root) NOPASSWD: /bin/sh -s, /usr/bin/sh -s\n")
        .arg(say(QT_TRANSLATE_NOOP(
                 "report", "/etc/sudoers.d/gordian; validate with: visudo -cf /etc/sudoers.d/gordian")),
             say(QT_TRANSLATE_NOOP(
                 "report", "This rule grants the user full root access. Remove it after the diagnosis.")),
             name);
}

} // namespace gordian
