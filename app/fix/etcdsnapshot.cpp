// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/etcdsnapshot.h"

#include "fix/agentexit.h"

#include <algorithm>

namespace gordian {

namespace {

/// Data directory from etcd's manifest, else the distribution default; none if unprivileged users can modify
/// it.
QString findDataDirScript()
{
    return QStringLiteral(
               R"sh(find_etcd_data() {
    data=$(sed -n 's/.*--data-dir=\([^"'\'' ]*\).*/\1/p' {path.manifests}/etcd.yaml 2>/dev/null | head -n 1)
    data=${data:-{path.etcd-data}}
    gt_daemons=1
    gt_trusted "$data/member" || { echo "$gt_why"; exit %1; }
}
find_etcd_data)sh")
        .arg(AgentExit::kInsecurePath);
}

/// Runs etcdctl for `$limit` seconds: the node's own where etcd is a service, else the one in its container.
QString etcdctlCall(const Distribution &distribution)
{
    if (distribution.places.value(QStringLiteral("runs.etcd")) == QLatin1String("etcd.service")) {
        // Use the last file that matches a wildcard, as the probes do.
        return QStringLiteral(R"sh(for cert in {path.etcd-client-cert}; do :; done
for key in {path.etcd-client-key}; do :; done
timeout "$limit" etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} \
    --cert "$cert" --key "$key")sh");
    }
    // A distribution with its own containerd, whose etcd mounts different files than kubeadm's.
    if (distribution.places.contains(QStringLiteral("path.etcd-pod-client"))) {
        return QStringLiteral(
            R"sh(cri="{path.programs}/crictl -r unix://{path.runtime-socket} -i unix://{path.runtime-socket}"
gt_trusted {path.programs}/crictl && id=$($cri ps --label io.kubernetes.pod.namespace=kube-system --name '^etcd$' -q 2>/dev/null | head -n 1) && [ -n "$id" ] &&
    timeout "$limit" $cri exec "$id" etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-pod-ca} \
    --cert {path.etcd-pod-client}.crt --key {path.etcd-pod-client}.key)sh");
    }
    return QStringLiteral(
        R"sh(id=$(crictl ps --label io.kubernetes.pod.namespace=kube-system --name '^etcd$' -q 2>/dev/null | head -n 1) in="crictl exec $id"
if [ -z "$id" ]; then
    for each in $(ctr -n k8s.io tasks ls | awk '$3 == "RUNNING" { print $1 }'); do
        ctr -n k8s.io containers ls -q 'labels."io.kubernetes.pod.namespace"==kube-system,labels."io.kubernetes.container.name"==etcd' | grep -qx "$each" && id=$each
    done
    in="ctr -n k8s.io tasks exec --exec-id gordian-$1-$$ $id"
fi
[ -n "$id" ] && timeout "$limit" $in etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} \
    --cert {path.etcd-server-cert} --key {path.etcd-server-key})sh");
}

// etcd can write only below its own data directory. A member that does not respond may still be running, so a
// copy counts only if the database did not change meanwhile. The log is copied last: it must not be older.
constexpr auto kSave =
    R"sh(save_snapshot() {
    limit=480
    ctl snapshot save "$data/gordian.db" || { echo "etcd responds, but its snapshot failed: check its log and its disk"; exit 1; }
    cp "$data/gordian.db" "$KEEP/etcd.db"
    [ "$(sha256sum <"$KEEP/etcd.db")" = "$(sha256sum <"$data/gordian.db")" ]
}
copy_data_directory() {
    copy=$KEEP/etcd.member tries=0
    mkdir -p "$copy"
    while [ -d "$data/member/snap" ]; do
        cp -a "$data/member/snap" "$copy/"
        [ -e "$copy/snap/db" ] && [ "$(cksum <"$data/member/snap/db")" != "$(cksum <"$copy/snap/db")" ] || break
        tries=$((tries + 1))
        [ "$tries" -lt 20 ] || { echo "etcd keeps writing and gives no snapshot: take one on another member, then follow the manual steps"; exit 1; }
    done
    [ ! -d "$data/member/wal" ] || cp -a "$data/member/wal" "$copy/"
    echo "etcdctl cannot reach etcd: its data directory was copied, and the database did not change meanwhile"
}
[ -d "$data/member" ] || { echo "no etcd data in $data: nothing to back up"; exit 0; }
limit=20
if ctl endpoint status >/dev/null; then save_snapshot; else copy_data_directory; fi
rm -f "$data/gordian.db" "$data/gordian.db.part"
sync)sh";

} // namespace

Action etcdSnapshot(const Distribution &distribution)
{
    Action result;
    result.text.byLanguage = {
        {QStringLiteral("en"),
         QStringLiteral("Back up etcd: take a snapshot if it responds, or copy its data directory.")},
        {QStringLiteral("ru"),
         QStringLiteral("Сохранить данные etcd: снимок, если он отвечает, иначе копию его каталога.")}};
    result.check = findDataDirScript() + QStringLiteral(R"sh(
[ -d "$data/member" ] || exit 0
need=$(($(du -sk "$data/member" | cut -f 1) * 2 + 10240))
has_space() {
    free=$(df -Pk "$1" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4)
    [ "$free" -gt "$2" ] || { echo "not enough space in $1 to back up etcd: $free KiB are free, $2 are needed"; exit 4; }
}
has_space "$KEEP" "$need"
has_space "$data" $(($(du -sk "$data/member/snap" 2>/dev/null | cut -f 1) + 10240)))sh");
    result.command = QStringLiteral("set -e\n") + findDataDirScript() + QStringLiteral("\nctl() {\n")
        + etcdctlCall(distribution) + QStringLiteral(" \"$@\"\n}\n") + QLatin1String(kSave);
    // Cleans etcd's directory after an interrupted snapshot.
    result.undo =
        findDataDirScript() + QStringLiteral("\nrm -f \"$data/gordian.db\" \"$data/gordian.db.part\"");
    result.seconds = 600;
    for (QString *shell : {&result.check, &result.command, &result.undo}) {
        *shell = distribution.filled(*shell);
    }
    return result;
}

bool needsEtcdSnapshot(const Fix &fix)
{
    QStringList marks{QStringLiteral("/etcd.yaml"), QStringLiteral("kubeadm certs")};
    for (const char *name : {"path.pki", "path.etcd-pki", "path.kubelet-pki", "path.etcd-data"}) {
        const QString place = fix.distribution.places.value(QLatin1String(name));
        marks += place.isEmpty() ? QStringList() : QStringList{place};
    }
    QString choices = fix.interrupts.contains(QLatin1String("etcd")) ? marks.first() : QString();
    for (const Action &action : fix.actions) {
        choices += action.file + action.command + action.touches.join(QLatin1Char('\n')) + QLatin1Char('\n');
    }
    // A log or a core dump may be named after a client, and a disk that it fills has no room for a snapshot.
    QString programs = choices;
    for (const QString &path : fix.pathValues) {
        programs.remove(path);
    }
    return fix.snapshotsEtcd || programs.contains(u"etcdctl") || programs.contains(u"etcdutl")
        || std::any_of(marks.cbegin(), marks.cend(),
                       [&choices](const QString &mark) { return choices.contains(mark); });
}

} // namespace gordian
