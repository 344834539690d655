// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "core/legacynames.h"

#include <QHash>

namespace gordian {

QString currentCliWord(const QString &word)
{
    static const QHash<QString, QString> renamed{
        {QStringLiteral("remedy"), QStringLiteral("fix")},
        {QStringLiteral("undo"), QStringLiteral("rollback")},
        {QStringLiteral("leave"), QStringLiteral("abandon")},
        {QStringLiteral("--remedy"), QStringLiteral("--fix")},
        {QStringLiteral("--anonymise"), QStringLiteral("--anonymize")},
    };
    const QString name = word.section(u'=', 0, 0);
    return renamed.value(name, name) + word.mid(name.size());
}

QString currentPackKey(const QString &key)
{
    static const QHash<QString, QString> renamed{
        {QStringLiteral("remedies"), QStringLiteral("fixes")},
        {QStringLiteral("complaints"), QStringLiteral("errors")},
        {QStringLiteral("alibi"), QStringLiteral("showsHealth")},
        {QStringLiteral("recognise"), QStringLiteral("recognize")},
    };
    return renamed.value(key, key);
}

const QMap<QString, QString> &renamedIds()
{
    static const QMap<QString, QString> renamed{
        {QStringLiteral("cni.complaints"), QStringLiteral("cni.errors")},
        {QStringLiteral("cni.folder"), QStringLiteral("cni.directory")},
        {QStringLiteral("cni.outside-folder"), QStringLiteral("cni.outside-directory")},
        {QStringLiteral("cni.program-folder"), QStringLiteral("cni.program-directory")},
        {QStringLiteral("cni.text.folder-empty"), QStringLiteral("cni.text.directory-empty")},
        {QStringLiteral("cni.text.lease-folder"), QStringLiteral("cni.text.lease-directory")},
        {QStringLiteral("etcd.data-folder"), QStringLiteral("etcd.data-directory")},
        {QStringLiteral("host.control-group-count"), QStringLiteral("host.cgroup-count")},
        {QStringLiteral("host.control-groups"), QStringLiteral("host.cgroups")},
        {QStringLiteral("host.kernel-control-groups"), QStringLiteral("host.kernel-cgroups")},
        {QStringLiteral("host.kernel-control-groups-more"), QStringLiteral("host.kernel-cgroups-more")},
        {QStringLiteral("host.last-words"), QStringLiteral("host.final-log")},
        {QStringLiteral("host.load-per-processor"), QStringLiteral("host.load-per-cpu")},
        {QStringLiteral("host.log.last-words"), QStringLiteral("host.log.final-log")},
        {QStringLiteral("host.log.processor-level"), QStringLiteral("host.log.cpu-level")},
        {QStringLiteral("host.modules-folder"), QStringLiteral("host.modules-directory")},
        {QStringLiteral("host.processor-level"), QStringLiteral("host.cpu-level")},
        {QStringLiteral("host.processors"), QStringLiteral("host.cpus")},
        {QStringLiteral("host.text.control-groups"), QStringLiteral("host.text.cgroups")},
        {QStringLiteral("hosts-file-anew"), QStringLiteral("hosts-file-recreate")},
        {QStringLiteral("kubelet-client-certificate-anew"),
         QStringLiteral("kubelet-client-certificate-recreate")},
        {QStringLiteral("kubelet.log.kubeconfig-folder"), QStringLiteral("kubelet.log.kubeconfig-directory")},
        {QStringLiteral("network.log.neighbour-overflow"), QStringLiteral("network.log.neighbor-overflow")},
        {QStringLiteral("network.neighbour-count"), QStringLiteral("network.neighbor-count")},
        {QStringLiteral("network.neighbour-overflow"), QStringLiteral("network.neighbor-overflow")},
        {QStringLiteral("network.neighbours"), QStringLiteral("network.neighbors")},
        {QStringLiteral("network.neighbours-percent"), QStringLiteral("network.neighbors-percent")},
        {QStringLiteral("network.overlay-neighbours"), QStringLiteral("network.overlay-neighbors")},
        {QStringLiteral("network.pinned-neighbour"), QStringLiteral("network.pinned-neighbor")},
        {QStringLiteral("root-kubeconfig-anew"), QStringLiteral("root-kubeconfig-recreate")},
        {QStringLiteral("static-pods.folder"), QStringLiteral("static-pods.directory")},
        {QStringLiteral("static-pods.log.other-folder"), QStringLiteral("static-pods.log.other-directory")},
        {QStringLiteral("time.log.unsynchronised"), QStringLiteral("time.log.unsynchronized")},
        {QStringLiteral("time.synchronised"), QStringLiteral("time.synchronized")},
        {QStringLiteral("workloads.log.other-processor"), QStringLiteral("workloads.log.other-cpu")},
    };
    return renamed;
}

QString currentId(const QString &id)
{
    return renamedIds().value(id, id);
}

} // namespace gordian
