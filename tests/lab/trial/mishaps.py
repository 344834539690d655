# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Operator mistakes on stacked etcd, for tests/lab/recover. The expected results were written before any run, from the documentation."""
import time

from .disasters import Disaster
from .node import wait_for

MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
STOP_ETCD = f"mv {MANIFEST} /root/etcd.yaml && while pgrep -x etcd; do sleep 0.5; done"
# An API server without etcd hangs, and the kubelet starts no static pod until its requests about the mirror pod time out, 34 s each.
START_ETCD = f"mv /root/etcd.yaml {MANIFEST} && {{ pkill -KILL -x kube-apiserver || true; }}"
DELETE_DATA = "pkill -STOP -x etcd && rm -r /var/lib/etcd/member && pkill -KILL -x etcd"


def write_only_to(writer, node):
    """Returns a function that makes the writer use all members again."""
    members, writer.members = writer.members, [node] * 3
    writer.await_writes()
    return lambda: setattr(writer, "members", members)


def add_voter(writer, node, host):
    def added():
        try:
            return writer.request(node, "cluster/member/add", peerURLs=[f"https://{host}:2380"])
        except OSError as error:  # etcd refuses until all members have been connected for 5 s
            return isinstance(error, TimeoutError) or "already exists" in str(error)
    wait_for(added, 40, "the setup to add a member")


def await_quorum_loss(writer):
    time.sleep(10)
    count = len(writer.acknowledged)
    time.sleep(5)
    assert len(writer.acknowledged) == count, "the setup failed: etcd still accepts writes"


def first_member_wiped(lab, writer):
    """The data of cp1 is deleted. Its --initial-cluster names only itself, so it starts an empty cluster with the old IDs.

    Expected: etcd-member joins cp1 to cp2 and cp3. All three have every key, and the cluster ID is unchanged.
    """
    release = write_only_to(writer, "cp2")
    lab.inside("cp1", DELETE_DATA)
    wait_for(lambda: lab.inside("cp1", "ls /var/lib/etcd/member/wal", check=False), 120, "the setup to restart etcd on cp1")
    time.sleep(10)
    writer.await_writes()

    def check():
        assert len({header["cluster_id"] for header in writer.acknowledged.values()}) == 1, "the cluster was rebuilt"
    return Disaster("etcd-member", {"member": "cp1"}, check=check, after_recovery=release)


def phantom_voter(lab, writer):
    """A fourth voter is added but never started, and the data of cp3 is deleted. Two of three nodes respond, without a quorum.

    Expected: etcd-quorum succeeds once the phantom is declared fenced. Exactly three voters remain, and each has every key.
    """
    release = write_only_to(writer, "cp2")
    add_voter(writer, "cp2", f"{lab.health.network}.99")
    writer.await_writes()
    lab.inside("cp3", DELETE_DATA)
    await_quorum_loss(writer)
    return Disaster("etcd-quorum", {"fenced": f"{lab.health.network}.99"}, after_recovery=release, refused=[("etcd-quorum", {}, "do not answer")])


def manual_attempt(lab, writer):
    """cp1 falls behind, and cp3 loses its data. cp2 is started with --force-new-cluster and accepts writes. The operator leaves the flag
    in place and adds cp1 again without clearing its intact but outdated data, which costs cp2 its quorum.

    Expected: etcd-quorum refuses until the flag is removed (added after the first run), and then chooses cp2 without options.
    All three members have every key, and no manifest retains the flag.
    The first expectation was a recovery with the flag in place. But a rollback restarts etcd, and the flag would then drop the other members.
    """
    release = write_only_to(writer, "cp2")
    lab.inside("cp1", STOP_ETCD)
    writer.await_writes()
    lab.inside("cp2", STOP_ETCD)
    lab.inside("cp3", DELETE_DATA)
    lab.inside("cp2", rf"sed -i 's/^\( *- \)--data-dir=.*/&\n\1--force-new-cluster=true/' /root/etcd.yaml && {START_ETCD}")
    writer.await_writes()
    assert set(writer.acknowledged) <= writer.held_by("cp2"), "the setup itself lost keys"
    add_voter(writer, "cp2", lab.node["cp1"]["host"])
    lab.inside("cp1", f"touch /root/stopped && {START_ETCD}")
    # A member that learns of its removal exits at once, so only its log shows that it ran.
    wait_for(lambda: lab.inside("cp1", "find /var/log/pods -path '*/etcd/*.log' -newer /root/stopped", check=False), 90, "etcd to start on cp1")
    await_quorum_loss(writer)

    def check():
        for name in writer.members:
            assert "--force-new-cluster=true" not in lab.inside(name, f"cat {MANIFEST}"), f"{name} will split off at its next restart"

    def requests():
        yield "etcd-quorum", {}, "--force-new-cluster"
        lab.inside("cp2", f"sed /force-new-cluster/d {MANIFEST} > /root/etcd.yaml && {START_ETCD}")
        time.sleep(30)  # the plan depends on which members respond
    return Disaster("etcd-quorum", check=check, after_recovery=release, refused=requests())


def refusals(lab, writer):
    """Expected: each request is refused in the preview (exit code 3). No configuration changes, no etcd restarts, and no key is lost.

    1. etcd-restore, on a healthy cluster, from a snapshot of the right size in which one key name has changed.
    2. etcd-member for the healthy cp2 while cp3 is down, which would cost the quorum.
    3. etcd-quorum from the stopped and outdated cp3 while cp1 and cp2 accept writes.
    """
    def requests():
        certificate, key = writer.credentials()
        lab.inside("cp1", f"""set -e
            etcdctl --endpoints https://127.0.0.1:2379 --insecure-skip-tls-verify --cert /{certificate} --key /{key} snapshot save /root/bad.db
            offset=$(LC_ALL=C grep -abo {writer.prefix} /root/bad.db | tail -n 1 | cut -d: -f1)
            printf . | dd of=/root/bad.db bs=1 seek=$offset conv=notrunc""")
        yield "etcd-restore", {"snapshot": "/root/bad.db"}
        lab.inside("cp3", "systemctl stop kubelet && pkill -KILL -x etcd")
        writer.await_writes()
        yield "etcd-member", {"member": "cp2"}
        yield "etcd-quorum", {"source": "cp3"}
        lab.inside("cp3", "pkill -KILL -x kube-apiserver; systemctl start kubelet")  # the kubelet would wait minutes for a hung API server
        count = max(writer.acknowledged.copy())
        wait_for(lambda: any(each > count and each % 3 == 2 for each in writer.acknowledged.copy()), 120, "cp3 to accept writes")
    return Disaster("", refused=requests())


MISHAPS = {"refusals": refusals, "first-member-wiped": first_member_wiped, "phantom-voter": phantom_voter, "manual-attempt": manual_attempt}
