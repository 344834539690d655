# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Controls the lab's nodes and runs gordianctl against them."""
import atexit
import dataclasses
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

from .faults import all_faults
from .health import Health, state_directory
from .node import HERE, LabError, node_run

PROGRAM = HERE.parents[1] / "build/dev/app/cli/gordianctl"
# The arguments of `up`, and the default LAB_NAME and LAB_NET.
TOPOLOGIES = {
    "workers": (["--workers", "1"], "lab", "10.77.77"),
    "containerd-1": (["--workers", "1", "--containerd", "1"], "labc", "10.77.78"),
    "one-control-plane": (["--workers", "1"], "lab1", "10.77.70"),
    "control-planes": (["--control-planes", "3"], "lab3", "10.77.73"),
    "kubespray": (["--kubespray", "--containerd", "1"], "labk", "10.77.74"),
    "kubespray-ha": (["--kubespray", "--control-planes", "3", "--workers", "0"], "labk3", "10.77.75"),
    "overlay": (["--overlay"], "labo", "10.77.72"),
}


@dataclasses.dataclass
class Diagnosis:
    code: int
    output: str
    report: dict
    addresses: dict       # IP addresses by node name
    took: float
    case: pathlib.Path

    @property
    def causes(self):
        return self.report["causes"]

    @property
    def failed(self):
        """IDs of findings."""
        return {each["id"] for each in self.report["findings"] if each["health"] == "failed"}

    def named(self):
        return ", ".join(f"{c['id']} ({c['confidence']})" for c in self.causes[:3]) or "no cause"

    def alarms(self):
        causes = {each["id"] for each in self.causes if each["confidence"] in ("confirmed", "likely")}
        return (causes | self.failed) if self.code not in (0, 4) else causes

    def healthy(self):
        return self.code in (0, 4) and not self.alarms() and self.report["headline"]["situation"] != "not-known"


class Lab:
    """One cluster. Each instance belongs to one thread; `index` above 0 selects a further cluster of the same topology.
    `own` takes the place of an entry of TOPOLOGIES, and of the LAB_NAME, LAB_NET and LAB_STATE in the environment."""

    def __init__(self, topology, program, keep, index=0, kubernetes=None, own=None):
        if not program.is_file():
            sys.exit(f"{program} does not exist: build it with installer/test, or pass --program")
        self.topology = topology
        arguments, name, network = own or TOPOLOGIES[topology]
        self.arguments = [*arguments, *(["--kubernetes", kubernetes] if kubernetes else [])]
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="gordian-lab-"))
        atexit.register(shutil.rmtree, self.work, ignore_errors=True)
        # XDG_DATA_HOME keeps the journals of these fixes apart from the user's own.
        self.environment = {"LAB_NAME": name, "LAB_NET": network} | dict(os.environ) | {"XDG_DATA_HOME": str(self.work / "data")}
        if own:
            self.environment |= {"LAB_NAME": name, "LAB_NET": network, "LAB_STATE": ""}
        if index:
            first, second, third = self.environment["LAB_NET"].split(".")
            self.environment |= {"LAB_STATE": f"{state_directory(self.environment)}_{index}",
                                 "LAB_NAME": f"{self.environment['LAB_NAME']}_{index}", "LAB_NET": f"{first}.{int(second) + index}.{third}"}
        self.health = Health(self.environment)
        self.program = program.resolve()
        self.keep = keep
        self.known = self.work / "known_hosts"
        self.node = {}

    def script(self, name, *arguments):
        run = subprocess.run([HERE / name, *arguments], env=self.environment, text=True, capture_output=True, stdin=subprocess.DEVNULL)
        if run.returncode:
            raise LabError(f"{name} {' '.join(arguments)}: exit code {run.returncode}: {run.stderr.strip()[-600:]}")
        return run

    def call(self, *words):
        """Calls a function of `lib`."""
        run = subprocess.run(["bash", "-ec", '. "$0"/lib; "$@"', HERE, *words], env=self.environment, text=True, capture_output=True,
                             stdin=subprocess.DEVNULL, check=False)
        if run.returncode:
            raise LabError(f"{' '.join(words)}: {run.stderr.strip()[-600:]}")

    def up(self, *arguments):
        """Starts the cluster, or does what the arguments of `up` say."""
        for line in self.script("up", *(arguments or self.arguments)).stdout.splitlines():
            if not line.startswith("node="):
                continue  # kubeadm join output
            fields = dict(part.split("=", 1) for part in line.split())
            self.node[fields["node"]] = fields
        self.trust_host_keys()

    def disk(self, node):
        """The node's root file system, as this machine sees it."""
        return self.health.nodes / node / "root"

    def is_running(self, node):
        return (self.health.nodes / node / "pid").exists()

    def inside(self, node, text, check=True, timeout=120):
        """Runs a shell script as root inside the node, bypassing sshd, and returns its output."""
        return node_run(self.environment, node, "sh", "-s", stdin=text, check=check, timeout=timeout).stdout

    def trust_host_keys(self):
        # Read the host keys from the node disks instead of trusting the network.
        with self.known.open("w") as out:
            for name, fields in self.node.items():
                key = self.health.nodes / name / "host_key.pub"
                moved = [f"{self.health.network}.{last}" for each in all_faults() if name in each.nodes for last in each.words("Host")]
                out.write(f"{','.join([fields['host'], *moved])} {' '.join(key.read_text().split()[:2])}\n")

    def inject(self, fault):
        self.script("fault", fault.name)

    def undo(self, fault):
        self.script("fault", "--undo", fault.name)

    def undo_all(self, trial):
        failure = None
        for fault in reversed(trial.faults):
            try:
                self.undo(fault)
            except subprocess.SubprocessError as error:
                failure = error
        if failure:
            raise failure

    def settle(self, timeout):
        """Waits for a healthy cluster. Returns the remaining problem, if any."""
        return self.health.wait(timeout)

    def version(self):
        """The minor version, such as 1.34."""
        return (state_directory(self.environment) / "version").read_text().rsplit(".", 1)[0]

    def reset(self):
        """Boots the cluster as it was when it was new. Raises LabError if it does not become healthy."""
        if (self.health.nodes / "cp1/snapshot.ext4").exists():
            self.script("snapshot", "restore")
        self.up()
        if problem := self.health.problem() and self.settle(60):
            raise LabError(f"the restored cluster is not healthy: {problem}")
        # The errors of the boot are no part of the fault.
        for namespace in ("default", "kube-system", "site"):
            self.health.request(f"/api/v1/namespaces/{namespace}/events", method="DELETE")
        for node in self.members():
            self.inside(node, "journalctl --rotate --vacuum-files=1; find /var/log/pods -name '*.log' -exec truncate -s 0 {} +")

    def discard(self, trial):
        """Powers the cluster off and restores its disks, which is faster than waiting for it to recover."""
        if trial.words("Exclusive"):
            self.undo_all(trial)
        self.script("snapshot", "restore")

    def members(self):
        return [name for name in self.node if name != "lb"]

    def addresses(self, trial):
        """Where each node is reached while the trial's faults are active."""
        moved = {fault.nodes[0]: f"{self.health.network}.{last}" for fault in trial.faults for last in fault.words("Host")} if trial else {}
        return {name: fields["host"] for name, fields in self.node.items()} | moved

    def ssh_options(self, node):
        """The gordianctl options for connecting to the node."""
        return ["--identity", self.node[node]["key"], "--known-hosts", self.known, "--ssh-config", "none"]

    def targets(self, trial, nodes=None):
        """The gordianctl arguments for the nodes to diagnose in a trial, with the connection options."""
        nodes = nodes or (trial and trial.words("Diagnose")) or self.members()
        return [*[f"root@{self.addresses(trial)[name]}" for name in nodes], *self.ssh_options(nodes[0])]

    def diagnose(self, trial, nodes=None, options=()):
        report = self.work / "report.json"
        case = self.work / ("run.gordian" if trial else "other.gordian")
        for each in (report, case):
            each.unlink(missing_ok=True)
        start = time.monotonic()
        run = subprocess.run(
            [self.program, "diagnose", *self.targets(trial, nodes), "--json", report, "--embed-case", "--case", case, "--quiet", *options],
            env=self.environment,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=180)
        if not report.exists():
            raise LabError(f"gordianctl wrote no report (exit code {run.returncode}): {run.stdout}")
        return Diagnosis(run.returncode, run.stdout, json.loads(report.read_text()), self.addresses(trial), time.monotonic() - start, case)

    def wait_until(self, trial, label, right, timeout, pause=8):
        """Diagnoses until `right` accepts the result. Returns the last result, whether it was accepted, and the elapsed seconds."""
        begin = time.monotonic()
        attempt = 0
        while True:
            diagnosis = self.diagnose(trial)
            since = time.monotonic() - begin
            attempt += 1
            self.keep_case(diagnosis, f"{label.replace(' ', '-')}-{attempt}")
            if right(diagnosis):
                return diagnosis, True, since
            print(f"       {label} after {since:.0f} s: {diagnosis.named()}; {', '.join(sorted(diagnosis.failed)) or 'nothing failed'}", flush=True)
            if since > timeout:
                return diagnosis, False, since
            time.sleep(pause)

    def keep_case(self, diagnosis, name):
        if self.keep and diagnosis.case.exists():
            self.keep.mkdir(parents=True, exist_ok=True)
            shutil.move(diagnosis.case, self.keep / f"{name}.gordian")
