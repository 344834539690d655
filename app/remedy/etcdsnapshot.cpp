// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/etcdsnapshot.h"

#include "remedy/agentexit.h"

#include <algorithm>

namespace gordian {

namespace {

/// Where etcd's manifest says, else where the distribution puts it; nowhere if an ordinary account can change
/// it.
QString whereItIs()
{
    return QStringLiteral(
               R"sh(data=$(sed -n 's/.*--data-dir=\([^"'\'' ]*\).*/\1/p' {path.manifests}/etcd.yaml 2>/dev/null | head -n 1)
data=${data:-{path.etcd-data}}
gt_daemons=1
gt_trusted "$data/member" || { echo "$gt_why"; exit %1; })sh")
        .arg(AgentExit::kExposed);
}

/// Up to etcdctl's verb: the node's own etcdctl where etcd is a service, else the one in its container.
QString ifItAnswers(const Distribution &distribution)
{
    if (distribution.places.value(QStringLiteral("runs.etcd")) == QLatin1String("etcd.service")) {
        // Of several files that fit a wildcard the last, as the probes have it.
        return QStringLiteral(R"sh(for cert in {path.etcd-client-cert}; do :; done
for key in {path.etcd-client-key}; do :; done
if ETCDCTL_API=3 timeout 60 etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} \
    --cert "$cert" --key "$key")sh");
    }
    // A distribution with its own containerd, whose etcd has other files mounted than kubeadm's.
    if (distribution.places.contains(QStringLiteral("path.etcd-pod-client"))) {
        return QStringLiteral(
            R"sh(cri="{path.programs}/crictl -r unix://{path.runtime-socket} -i unix://{path.runtime-socket}"
if gt_trusted {path.programs}/crictl && id=$($cri ps --name '^etcd$' -q 2>/dev/null | head -n 1) && [ -n "$id" ] &&
    timeout 60 $cri exec "$id" etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-pod-ca} \
    --cert {path.etcd-pod-client}.crt --key {path.etcd-pod-client}.key)sh");
    }
    return QStringLiteral(R"sh(id=$(crictl ps --name '^etcd$' -q 2>/dev/null | head -n 1) in="crictl exec $id"
if [ -z "$id" ]; then
    for each in $(ctr -n k8s.io tasks ls | awk '$3 == "RUNNING" { print $1 }'); do
        ctr -n k8s.io containers info "$each" | grep -q '"io.kubernetes.container.name": *"etcd"' && id=$each
    done
    in="ctr -n k8s.io tasks exec --exec-id gordian-snapshot $id"
fi
if [ -n "$id" ] && timeout 60 $in etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} \
    --cert {path.etcd-server-cert} --key {path.etcd-server-key})sh");
}

} // namespace

Action etcdSnapshot(const Distribution &distribution)
{
    Action made;
    made.text.byLanguage = {
        {QStringLiteral("en"),
         QStringLiteral("Save etcd's data: a snapshot if it answers, else a copy of its folder.")},
        {QStringLiteral("ru"),
         QStringLiteral("Сохранить данные etcd: снимок, если он отвечает, иначе копию его папки.")}};
    made.check = whereItIs() + QStringLiteral(R"sh(
[ -d "$data/member" ] || exit 0
need=$(($(du -sk "$data/member" | cut -f 1) * 2 + 10240))
free=$(df -Pk "$KEEP" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4)
[ "$free" -gt "$need" ] || { echo "no room for a copy of etcd's data: $free KiB are free, $need are needed"; exit 4; })sh");
    // etcd writes where its container may: below its own data folder. $KEEP is the folder of the backups.
    made.command = QStringLiteral("set -e\n") + whereItIs() + QStringLiteral(R"sh(
[ -d "$data/member" ] || exit 0
)sh") + ifItAnswers(distribution)
        + QStringLiteral(R"sh( snapshot save "$data/gordian.db"; then
    cp "$data/gordian.db" "$KEEP/etcd.db"
    [ "$(sha256sum <"$KEEP/etcd.db")" = "$(sha256sum <"$data/gordian.db")" ]
else
    cp -a "$data/member" "$KEEP/etcd.member"
    echo "etcd does not answer: its data folder was copied"
fi
rm -f "$data/gordian.db" "$data/gordian.db.part"
sync)sh");
    // What was cut off leaves nothing behind in etcd's folder.
    made.undo = whereItIs() + QStringLiteral("\nrm -f \"$data/gordian.db\" \"$data/gordian.db.part\"");
    made.seconds = 600;
    for (QString *shell : {&made.check, &made.command, &made.undo}) {
        *shell = distribution.filled(*shell);
    }
    return made;
}

bool needsEtcdSnapshot(const Remedy &remedy)
{
    QStringList marks{QStringLiteral("/etcd.yaml"), QStringLiteral("kubeadm certs"),
                      QStringLiteral("etcdctl"), QStringLiteral("etcdutl")};
    for (const char *name : {"path.pki", "path.etcd-pki", "path.kubelet-pki", "path.etcd-data"}) {
        const QString place = remedy.distribution.places.value(QLatin1String(name));
        marks += place.isEmpty() ? QStringList() : QStringList{place};
    }
    QString choices = remedy.interrupts.contains(QLatin1String("etcd")) ? marks.first() : QString();
    for (const Action &action : remedy.actions) {
        choices += action.file + action.command + action.touches.join(QLatin1Char('\n')) + QLatin1Char('\n');
    }
    return remedy.snapshotsEtcd || std::any_of(marks.cbegin(), marks.cend(), [&choices](const QString &mark) {
               return choices.contains(mark);
           });
}

} // namespace gordian
