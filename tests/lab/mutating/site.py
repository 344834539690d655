# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Injects a mutation into a lab, tells whether the cluster still works, and undoes it."""
import itertools
import json
import shlex
import threading
import time
from collections.abc import Iterator

from suite.acceptance import NAMESPACE, Acceptance, Unhealthy
from suite.cluster import CONTROL_PLANE, Cluster
from trial.fingerprint import Fingerprints, differences
from trial.node import LabError

from .generator import Mutation, mutations
from .sources import ADD_ONS, LIST_FILES, LIST_OBJECTS, UNITS, Source, kubectl_name, manifest_of, sources_of

NODES = ("cp1", "w1")
SELECTORS = {"coredns": "k8s-app=kube-dns", "kube-proxy": "k8s-app=kube-proxy"}
# A failure counts only if it outlasts the restart itself. The control plane also has to wait for its leases.
RESTART_SECONDS, CONTROL_PLANE_SECONDS = 30, 60
ROLLBACK_SECONDS = 45
# After a long outage of the API server, its clients take over a minute to return. So does the snapshot.
UNDO_SECONDS = 100

# Set by Ctrl+C, which only the main thread sees.
INTERRUPTED = threading.Event()

type State = dict[str, dict[str, str]]


def end_if_interrupted() -> None:
    if INTERRUPTED.is_set():
        raise LabError("interrupted")


class Site:
    """One lab. Belongs to one thread."""

    def __init__(self, cluster: Cluster, seed: int) -> None:
        self.cluster, self.seed = cluster, seed
        self.acceptance = Acceptance(cluster, "cp1", NODES)
        self.prints = Fingerprints(cluster)
        self.sources: list[Source] = []
        self.is_clean = False

    def ensure_clean(self) -> None:
        if self.is_clean:
            return
        end_if_interrupted()
        self.cluster.start()
        for node in self.cluster.members():
            # The first use of sudo leaves a file, which is no trace of a change.
            self.cluster.run(node, "runuser -u lab -- touch /home/lab/.sudo_as_admin_successful")
        self.acceptance.write_data()
        if problem := self.await_health(120):
            raise LabError(f"not healthy before the mutation: {problem}")
        self.sources = self.read_sources()
        self.is_clean = True

    def read_sources(self) -> list[Source]:
        return sources_of({node: self.cluster.run(node, LIST_FILES) for node in NODES}, self.cluster.kubectl(f"{LIST_OBJECTS} -o json"))

    def sequence(self) -> Iterator[Mutation]:
        return mutations(self.sources, self.seed)

    def mutation(self, number: int) -> Mutation | None:
        return next(itertools.islice(self.sequence(), number - 1, None), None)

    def problem(self) -> str:
        end_if_interrupted()
        try:
            self.acceptance.check()
            # Right after a restart, the first look may have seen the status from before it.
            self.acceptance.check_what_runs()
        except Unhealthy as problem:
            return str(problem)
        return ""

    def await_health(self, seconds: float) -> str:
        """Returns the problem of a check that began after that time, if there still is one."""
        deadline = time.monotonic() + seconds
        while True:
            is_last = time.monotonic() >= deadline
            if not (problem := self.problem()) or is_last:
                return problem
            time.sleep(1)

    def symptom(self, source: Source) -> str:
        return self.await_health(RESTART_SECONDS if set(source.readers) <= {*UNITS, *ADD_ONS} else CONTROL_PLANE_SECONDS)

    def inject(self, mutation: Mutation) -> bool:
        """False if the API server refuses it, or makes the same object of it."""
        self.is_clean = False
        source = mutation.source
        if mutation.moved_to:
            self.cluster.run(source.node, shlex.join(["mv", source.name, mutation.moved_to]))
        elif not self.put(source, mutation.text):
            self.is_clean = True
            return False
        self.restart_readers(source)
        return True

    def put(self, source: Source, text: str | None) -> bool:
        """None deletes it."""
        if source.node:
            path = shlex.quote(source.name)
            write = f"cat > {path}; chmod {source.mode} {path}; chown {source.owner} {path}"
            self.cluster.run(source.node, f"rm {path}" if text is None else write, text or "")
        elif source.key:
            self.cluster.kubectl(f"patch {kubectl_name(source)} --type merge -p {shlex.quote(json.dumps({'data': {source.key: text}}))}")
        elif text is None:
            self.cluster.kubectl(f"delete {kubectl_name(source)} --wait=false")
        else:
            verb = "replace" if self.cluster.kubectl(f"get {kubectl_name(source)} --ignore-not-found -o name") else "create"
            run = self.cluster.attempt("cp1", f"kubectl {verb} -o json -f -", text, 30)
            return not run.returncode and manifest_of(json.loads(run.stdout)) != source.text
        return True

    def restart_readers(self, source: Source) -> None:
        node = source.node or "cp1"
        for reader in source.readers:
            if reader in UNITS:
                # Stopped first, as by a reboot: systemd refuses to restart a unit whose file is broken, and leaves it running.
                self.cluster.run(node, f"systemctl stop {reader} || true; systemctl daemon-reload; systemctl reset-failed {reader} || true; "
                                       f"timeout 10 systemctl start {reader} || true")
            elif reader in ADD_ONS:
                # Waits, or the check would be answered by a pod that still has the old configuration.
                self.cluster.kubectl(f"-n kube-system delete pod -l {SELECTORS[reader]} --grace-period=1 --timeout=20s", check=False)
        if static_pods := [each for each in source.readers if each not in (*UNITS, *ADD_ONS)]:
            # An API server that has lost etcd hangs, and the kubelet waits for it before it starts a static pod. A reboot would end it too.
            self.cluster.restart_control_plane(node, CONTROL_PLANE if "etcd" in static_pods else "|".join(static_pods))

    def undo(self, mutation: Mutation) -> str:
        """In place. Returns the difference or problem that this leaves, if any: the next mutation then starts from the snapshot."""
        source = mutation.source
        try:
            if mutation.moved_to:
                self.cluster.run(source.node, shlex.join(["rm", "-f", mutation.moved_to]))
            self.put(source, source.text)
            if source.node:
                # Gordian suspects files that were changed recently, which would tie a result to the mutations before it.
                self.cluster.run(source.node, shlex.join(["touch", "-d", f"@{source.time}", source.name]))
            self.restart_readers(source)
            left = self.await_health(UNDO_SECONDS) or self.difference()
        except LabError as error:
            left = str(error)
        self.is_clean = not left
        return left

    def difference(self) -> str:
        return ", ".join(sorted({f"{each.name} differs" for each in set(self.read_sources()) ^ set(self.sources)}))

    def state(self) -> State:
        """Without the Services of the acceptance check, which it cannot remove while the API server is down."""
        return {node: {name: value for name, value in self.prints.of(node).items() if f" {NAMESPACE}/try-" not in name} for node in NODES}

    def left_over(self, before: State) -> list[str]:
        """Restarted programs get time to settle."""
        deadline = time.monotonic() + ROLLBACK_SECONDS
        while True:
            now = self.state()
            left = [f"{node} {line}" for node in NODES for line in differences(before[node], now[node])]
            if not left or time.monotonic() > deadline:
                return left
            time.sleep(1)
