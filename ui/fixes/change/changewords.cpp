// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/change/changewords.h"

#include "core/text/shellquote.h"
#include "fixes/run/fixrunpreview.h"
#include "remedy/changetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

struct ChangeWords {
    Q_DECLARE_TR_FUNCTIONS(ChangeWords)
};

QString titleOfSetting(ObjectKind kind)
{
    switch (kind) {
    case ObjectKind::File:
        return ChangeWords::tr("Write a new text");
    case ObjectKind::ApiObject:
        return ChangeWords::tr("Apply a manifest");
    case ObjectKind::Rule:
    case ObjectKind::Route:
        return ChangeWords::tr("Add");
    case ObjectKind::Module:
        return ChangeWords::tr("Load");
    case ObjectKind::Image:
        return ChangeWords::tr("Pull");
    default:
        return ChangeWords::tr("Set to");
    }
}

} // namespace

QString kindTitle(ObjectKind kind)
{
    switch (kind) {
    case ObjectKind::Setting:
        return ChangeWords::tr("Setting");
    case ObjectKind::Flag:
        return ChangeWords::tr("Flag");
    case ObjectKind::File:
        return ChangeWords::tr("File");
    case ObjectKind::Unit:
        return ChangeWords::tr("Unit");
    case ObjectKind::Sysctl:
        return ChangeWords::tr("Kernel parameter");
    case ObjectKind::Module:
        return ChangeWords::tr("Kernel module");
    case ObjectKind::Mount:
        return ChangeWords::tr("Mount");
    case ObjectKind::Rule:
        return ChangeWords::tr("Firewall rule");
    case ObjectKind::Route:
        return ChangeWords::tr("Route");
    case ObjectKind::Link:
        return ChangeWords::tr("Network interface");
    case ObjectKind::Image:
        return ChangeWords::tr("Image");
    case ObjectKind::ApiObject:
        return ChangeWords::tr("API object");
    case ObjectKind::ApiField:
        return ChangeWords::tr("Field of an API object");
    default:
        return nameOf(kind);
    }
}

QString operationTitle(ObjectKind kind, Operation operation)
{
    switch (operation) {
    case Operation::Set:
        break;
    case Operation::Remove:
        return kind == ObjectKind::File ? ChangeWords::tr("Move to the backup") : ChangeWords::tr("Remove");
    case Operation::Rename:
        return ChangeWords::tr("Rename to");
    case Operation::Replace:
        return ChangeWords::tr("Edit the text");
    case Operation::Move:
        return ChangeWords::tr("Move here from");
    case Operation::Copy:
        return kind == ObjectKind::Image ? ChangeWords::tr("Tag the local image")
                                         : ChangeWords::tr("Copy from the path");
    case Operation::Fetch:
        return ChangeWords::tr("Copy from the node");
    case Operation::Mode:
        return ChangeWords::tr("Set the mode to");
    case Operation::Reinstall:
        return ChangeWords::tr("Restore from its package");
    case Operation::Regenerate:
        return ChangeWords::tr("Regenerate with kubeadm");
    case Operation::Restart:
        return ChangeWords::tr("Restart");
    case Operation::Undo:
        return ChangeWords::tr("Undo the last rollout");
    case Operation::Revert:
        return ChangeWords::tr("Revert to the earlier state");
    }
    return titleOfSetting(kind);
}

QString nameHint(ObjectKind kind)
{
    static const QMap<ObjectKind, QString> examples{
        {ObjectKind::Setting, u"authentication.x509.clientCAFile"_s},
        {ObjectKind::Flag, u"--etcd-servers"_s},
        {ObjectKind::File, u"/etc/containerd/config.toml"_s},
        {ObjectKind::Unit, u"kubelet"_s},
        {ObjectKind::Sysctl, u"net.ipv4.ip_forward"_s},
        {ObjectKind::Module, u"br_netfilter"_s},
        {ObjectKind::Mount, u"/var/lib/etcd"_s},
        {ObjectKind::Rule, u"-t filter -A INPUT -p udp -m udp --dport 53 -j DROP"_s},
        {ObjectKind::Route, u"10.244.1.0/24 via 10.0.0.2 dev eth0"_s},
        {ObjectKind::Link, u"cni0"_s},
        {ObjectKind::Image, u"registry.k8s.io/pause:3.10"_s},
        {ObjectKind::ApiObject, u"Deployment kube-system/coredns"_s},
        {ObjectKind::ApiField, u"spec.replicas"_s}};
    return examples.value(kind);
}

QString valueHint(ObjectKind kind, Operation operation)
{
    static const QMap<ObjectKind, QString> states{{ObjectKind::Unit, u"running | stopped"_s},
                                                  {ObjectKind::Mount, u"present | rw"_s},
                                                  {ObjectKind::Link, u"up | down | MTU"_s}};
    return operation == Operation::Mode ? u"0644"_s : states.value(kind);
}

QString unchangeableReason(const Case &shown, const QString &node)
{
    QString reason = ChangeWords::tr("Connect to the node and diagnose it to apply a change.");
    for (const NodeRecord &record : shown.nodes) {
        if (!reason.isEmpty() && (node.isEmpty() || record.node.id == node)) {
            reason = unfixableReason(record.node);
        }
    }
    return reason;
}

QString commandFor(const Change &change, const Case &shown)
{
    const NodeRecord *record = shown.node(change.node);
    const QString address = record && record->node.via == Via::Ssh && !record->node.endpoint.host.isEmpty()
        ? record->node.endpoint.display()
        : QString();
    // The address in a saved case is untrusted, and must not become an option.
    const QString target = address.isEmpty() || address.startsWith(u'-') ? u"USER@HOST"_s : address;
    return shellLine(QStringList{u"gordianctl"_s, u"change"_s, target}
                     + optionsFor(change.operation == Operation::Replace ? narrowed(change) : change));
}

Change narrowed(Change replacement)
{
    const QString before = replacement.current;
    const QString after = replacement.value;
    if (!before.contains(u'\n') || before == after) {
        return replacement;
    }
    qsizetype head = std::ranges::mismatch(before, after).in1 - before.cbegin();
    const qsizetype maxTail = std::min(before.size(), after.size()) - head;
    qsizetype tail = 0;
    while (tail < maxTail && before.at(before.size() - 1 - tail) == after.at(after.size() - 1 - tail)) {
        ++tail;
    }
    const auto isInWord = [&](qsizetype at) {
        return before.at(at).isLetterOrNumber() || before.at(at).isSurrogate();
    };
    for (qsizetype step = 1;; step *= 2) {
        while (head > 0 && isInWord(head - 1)) {
            --head;
        }
        while (tail > 0 && isInWord(before.size() - tail)) {
            --tail;
        }
        replacement.current = before.sliced(head).chopped(tail);
        if (!replacement.current.isEmpty() && before.count(replacement.current) == 1) {
            break;
        }
        head -= std::min(head, step);
        tail -= std::min(tail, step);
    }
    replacement.value = after.sliced(head).chopped(tail);
    return replacement;
}

} // namespace gordian::ui
