# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""etcd."""
from .. import objects
from ..acceptance import Unhealthy
from ..incident import DECISION, OUTSIDE, Incident, Joining

ETCDCTL = "cd /etc/kubernetes/pki/etcd; etcdctl --command-timeout 30s --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key"
SYMPTOMS = "api etcd lease killed not-ready probe"


class SlowDisk(Incident):
    """etcd's disk slows down, as on an overloaded hypervisor."""
    name, tier, fixable, is_exclusive, flaps, delay = "etcd-slow-disk", 1, OUTSIDE, True, True, 60
    source = "https://github.com/k3s-io/k3s/issues/2853"

    def plan(self):
        return self.cause("file /var/lib/etcd", ["cp1"], r"(?i)(disk|fsync|fdatasync).*slow|slow.*(disk|fsync|fdatasync)", "etcd-slow-disk", SYMPTOMS)

    def happen(self):
        self.fault("etcd-slow-disk", ["cp1"])


class CorruptAfterPowerLoss(Incident):
    """The only control plane node loses power, which damages etcd's data. There is a snapshot from last night."""
    name, tier, fixable, is_destructive, timeout = "etcd-corrupt-after-power-loss", 1, DECISION, True, 180
    source = "https://github.com/etcd-io/etcd/issues/10722"

    def plan(self):
        self.damage = self.pick("damaged", {
            "the database": "dd if=/dev/zero of=snap/db bs=4096 seek=2 count=256 conv=notrunc",
            # Inside a record, for a CRC mismatch. etcd fixes a damaged record length as a torn write.
            "the write-ahead log": "for file in wal/*.wal; do echo damaged | dd of=$file bs=1 seek=40 conv=notrunc; done"})
        self.answers["snapshot"] = self.pick("snapshot", ["/var/backups/etcd-nightly.db", "/root/snapshot.db"])
        return self.cause("file /var/lib/etcd", ["cp1"], r"(?i)etcd.*(corrupt|damaged)", "etcd-db-corrupt", f"{SYMPTOMS} derived.etcd.data")

    def happen(self):
        self.cluster.run("cp1", f"{ETCDCTL} snapshot save {self.answers['snapshot']}; pkill -STOP -x 'etcd|kubelet'; cd /var/lib/etcd/member; {self.damage}; sync")
        self.cluster.power_off("cp1")
        self.cluster.boot("cp1")


class QuorumLost(Incident):
    """Two of three control plane nodes are lost for good."""
    name, tier, fixable, layout, is_destructive = "etcd-quorum-lost", 1, DECISION, "high-availability", True
    source = "https://runbooks.prometheus-operator.dev/runbooks/etcd/etcdinsufficientmembers/"
    # Pods leave a node five minutes after it stopped answering.
    timeout = 420

    def plan(self):
        self.survivor = self.pick("survivor", ["cp1", "cp2", "cp3"])
        self.lost = [node for node in ("cp1", "cp2", "cp3") if node != self.survivor]
        self.answers["fenced"] = ",".join(self.lost)
        return self.cause("api member of etcd", [], r"(?i)quorum", "etcd-quorum-lost", f"{SYMPTOMS} machine-powered-off")

    def targets(self):
        """The operator stops naming the lost machines once they have left the cluster."""
        nodes = self.cluster.run(self.survivor, "kubectl get nodes -o name --request-timeout 2s", check=False)
        return [self.survivor] if nodes.split() == [f"node/{self.survivor}"] else super().targets()

    def happen(self):
        self.acceptance.admin, self.acceptance.members = self.survivor, [self.survivor]
        self.power_off(*self.lost)


class QuotaExceeded(Incident):
    """An application rewrites a large object until the database reaches its quota."""
    name, tier, timeout = "etcd-quota-exceeded", 2, 180
    source = "https://etcd.io/blog/2023/how_to_debug_large_db_size_issue/"

    def plan(self):
        self.megabytes = self.pick("quota in MiB", [32, 48])
        self.application = self.pick_application()
        return self.cause("flag etcd --quota-backend-bytes", ["cp1"], "(?i)NOSPACE|quota", "etcd-nospace-alarm", f"{SYMPTOMS} resources")

    def prepare(self):
        """A smaller quota than the 2 GiB of a real cluster is reached sooner."""
        self.edit_manifest("etcd", f"s|^    - --data-dir=.*|&\\n    - --quota-backend-bytes={self.megabytes << 20}|")
        self.cluster.run("cp1", "until grep -qa quota /proc/$(pidof -s etcd)/cmdline; do sleep 1; done")

    def happen(self):
        self.create(objects.named("ConfigMap", self.application, "site"))
        self.change(["cp1"], f"""for _ in $(seq 200); do
            head -c 600k /dev/urandom | base64 -w0 | jq -R '{{data: {{state: .}}}}' |
                kubectl -n site patch configmap {self.application} --type merge --patch-file /dev/stdin || break; done""",
                    undo=f"""({ETCDCTL} compact --physical $({ETCDCTL} endpoint status -w json | jq .[0].Status.header.revision))
            ({ETCDCTL} defrag); ({ETCDCTL} alarm disarm); sleep 2""")


class StaleMember(Joining):
    """A control plane node is replaced without leaving etcd, so its replacement cannot join."""
    name, tier, layout, is_destructive, newcomer, timeout = "etcd-stale-member", 2, "high-availability", True, "cp4", 180
    source = "https://github.com/kubernetes/kubeadm/issues/2095"

    def plan(self):
        self.old = self.answers["member"] = self.pick("replaced", ["cp2", "cp3"])
        return self.cause(f"api member {self.old}", [], rf"(?is)\A(?=.*etcd)(?=.*member)(?=.*({self.old}|\.1{self.old[2]}\b))", "etcd-stale-member",
                          "etcd not-ready kubelet-not-initialized leftover-kubeadm-state")

    def targets(self):
        return [node for node in self.cluster.members() if node != self.old]

    def happen(self):
        self.acceptance.members.remove(self.old)
        self.power_off(self.old)
        self.cluster.kubectl(f"delete node {self.old}")
        key = self.cluster.run("cp1", "kubeadm init phase upload-certs --upload-certs --config ~/kubeadm.yaml | tail -1").strip()
        self.fail_to_join(f"{self.join_command()} --control-plane --certificate-key {key}", "check-etcd", 110)

    def check(self):
        if self.has_happened:
            members = self.cluster.run("cp1", f"{ETCDCTL} member list", check=False)
            if f" {self.old}," in members or f" {self.newcomer}," not in members:
                raise Unhealthy(f"{self.newcomer} has not replaced {self.old} in etcd")

    def admit_newcomer(self):
        """The lab's control plane nodes take workloads and have a kubeconfig for the operator."""
        super().admit_newcomer()
        self.cluster.kubectl(f"taint node {self.newcomer} node-role.kubernetes.io/control-plane-", check=False)
