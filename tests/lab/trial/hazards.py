# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""States in which a recovery would lose data, for tests/lab/recover. Each is refused, corrected as the refusal says, and then recovered."""
import socket
import threading
import time

from .disasters import Disaster, await_api, shorten_certificates, snapshot_to_restore, written_to_old_cluster
from .mishaps import START_ETCD, STOP_ETCD, add_voter, write_only_to

KUBELET_CONFIG = "/var/lib/kubelet/config.yaml"
OBSTACLE = "/etc/systemd/system/kubelet.service.d/obstacle.conf"


def drop(lab, node, source, match=""):
    lab.inside(node, f"iptables -I INPUT -s {source} {match} -j DROP")


def partition(lab, writer):
    """cp1 is cut off from cp2 and cp3, which keep their quorum. Each sign of life from them refuses a rebuild, whatever the operator declares."""
    majority, fenced = ("cp2", "cp3"), {"fenced": "cp2,cp3"}
    for name in majority:
        drop(lab, name, lab.node["cp1"]["host"])
        drop(lab, "cp1", lab.node[name]["host"])
        lab.inside(name, "mv /root/.ssh/authorized_keys /root/")
    lab.inside("lb", "sed -i '/server cp1 /d' /etc/haproxy/haproxy.cfg; systemctl restart haproxy")
    time.sleep(10)
    writer.await_writes()
    may_lose = written_to_old_cluster(writer, writer.held_by("cp1", serializable=True))

    def requests():
        yield "etcd-quorum", fenced, "answer this computer", ("cp1",)
        for name in majority:
            lab.inside(name, "iptables -I INPUT -p tcp --dport 22 -j DROP")
        yield "etcd-quorum", fenced, "inspected: cp2,cp3"  # the worker still reaches them
        yield "etcd-quorum", fenced, "The API serves data", ("cp1",)
        drop(lab, "lb", lab.node["cp1"]["host"])
        yield "etcd-quorum", {}, "fenced=cp2,cp3", ("cp1",)
        yield "etcd-quorum", {"fenced": "cp2"}, "do not answer: cp3.", ("cp1",)
        lab.inside("cp2", "iptables -D INPUT -p tcp --dport 22 -j DROP")
        yield "etcd-quorum", fenced, "answer this computer", ("cp1", *majority)
        writer.await_writes()
        for name in majority:
            lab.script("down", "--force", name)
            del lab.node[name]
        writer.members = ["cp1"]
    return Disaster("etcd-quorum", fenced, may_lose, keeps_topology=False, refused=requests())


class QuorumWatch(threading.Thread):
    """Records the lowest number of members that listen for clients."""

    def __init__(self, hosts):
        super().__init__(daemon=True)
        self.hosts, self.lowest, self.done = hosts, len(hosts), threading.Event()

    def run(self):
        while not self.done.wait(0.3):
            self.lowest = min(self.lowest, sum(map(self.listens, self.hosts)))

    @staticmethod
    def listens(host):
        with socket.socket() as connection:
            connection.settimeout(2)
            return connection.connect_ex((host, 2379)) == 0


def leftover_flag(lab, writer):
    """The cluster was once rebuilt by hand from cp1, whose manifest still has --force-new-cluster. Its certificates have 20 days left."""
    release = write_only_to(writer, "cp1")
    lab.inside("cp1", STOP_ETCD)
    for name in ("cp2", "cp3"):
        lab.inside(name, f"{STOP_ETCD}; rm -r /var/lib/etcd/member")
    lab.inside("cp1", rf"sed -i 's/^\( *- \)--data-dir=.*/&\n\1--force-new-cluster/' /root/etcd.yaml && {START_ETCD}")
    for name in ("cp2", "cp3"):
        writer.await_writes()
        add_voter(writer, "cp1", lab.node[name]["host"])
        lab.inside(name, START_ETCD)
    release()
    for name in writer.members:
        await_api(lab, name)
    for name in writer.members:
        shorten_certificates(lab, name, "480h")
    watch = QuorumWatch([lab.node[name]["host"] for name in writer.members])

    def requests():
        yield "certificates", {}, "cp1 still has --force-new-cluster"
        yield "etcd-member", {"member": "cp3"}, "cp1 still has --force-new-cluster"
        lab.inside("cp1", f"{STOP_ETCD}; sed -i /force-new-cluster/d /root/etcd.yaml; {START_ETCD}")
        await_api(lab, "cp1", "curl -sf http://127.0.0.1:2381/health >/dev/null")
        watch.start()

    def check():
        watch.done.set()
        assert watch.lowest == 2, f"at one time, {watch.lowest} members were up"
    return Disaster("certificates", check=check, refused=requests())


def unmounted_disk(lab, writer):
    """The data of cp1 is on a disk that /etc/fstab lists with nofail, and that is not mounted."""
    disaster = snapshot_to_restore(lab, writer)
    writer.await_writes()
    lab.inside("cp1", """set -e
        systemctl stop kubelet; pkill -KILL -x etcd; pkill -KILL -x kube-apiserver
        while pgrep -x etcd; do sleep 0.5; done
        mv /var/lib/etcd /srv/etcd-disk; mkdir /var/lib/etcd
        echo '/srv/etcd-disk /var/lib/etcd none bind,nofail 0 0' >> /etc/fstab""")

    def requests():
        for request in ((disaster.recovery, disaster.options), ("etcd-quorum", {})):
            yield *request, "/var/lib/etcd on cp1 is not mounted"
        lab.inside("cp1", "mount /var/lib/etcd")

    def check():
        assert not lab.inside("cp1", "unshare -m sh -c 'umount -l /var/lib/etcd; ls -A /var/lib/etcd'"), "data was written below the mount point"
    disaster.refused, disaster.check = requests(), check
    return disaster


def broken_kubelet(lab, writer):
    """The kubelet of cp1 cannot start: first for a reason that a check finds, then for one that only trying reveals."""
    disaster = snapshot_to_restore(lab, writer)

    def requests():
        lab.inside("cp1", f"cp {KUBELET_CONFIG} /root/config.yaml; echo '  maxPods: [' >> {KUBELET_CONFIG}")
        yield disaster.recovery, disaster.options, "would not start again"
        lab.inside("cp1", "systemctl restart kubelet; sleep 3")
        yield disaster.recovery, disaster.options, "cannot start the control plane"
        lab.inside("cp1", f"cp /root/config.yaml {KUBELET_CONFIG}; systemctl restart kubelet; sleep 10")

    def fail_and_roll_back(recovery):
        etcd = lab.inside("cp1", "pgrep -x etcd")
        lab.inside("cp1", rf"printf '[Service]\nExecStart=\nExecStart=/bin/sleep 2\n' > {OBSTACLE}; systemctl daemon-reload")
        recovery.run(*recovery.arguments, "--yes", recovery.plan()["hash"], "--confirm", recovery.name, expect=3)
        assert lab.inside("cp1", "pgrep -x etcd", check=False) == etcd, "etcd was stopped although the kubelet cannot start it"
        recovery.run("fix", "rollback", recovery.journals()[-1].stem, expect=3)
        assert "have not come back: kubelet" in recovery.log.read_text(), recovery.log.read_text()
        lab.inside("cp1", f"rm {OBSTACLE}; systemctl daemon-reload; systemctl restart kubelet")
        recovery.run("fix", "rollback", recovery.journals()[-1].stem)
        writer.await_writes()
    disaster.refused, disaster.before_recovery = requests(), fail_and_roll_back
    return disaster


HAZARDS = {"partition": partition, "leftover-flag": leftover_flag, "unmounted-disk": unmounted_disk, "broken-kubelet": broken_kubelet}
