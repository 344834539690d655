# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The base class of the incidents in catalog/."""
import random
import shlex

from accuracy.scoring import Truth

from . import objects

INSIDE, DECISION, OUTSIDE = "inside the cluster", "after a decision", "outside the cluster"
KUBELET_CONFIG = "/var/lib/kubelet/config.yaml"
APPLICATIONS = ["cart", "ledger", "wiki", "search", "billing", "gallery"]
# Reads an archive in base64, and removes the files among its arguments that it lacks.
RESTORE = """names=$(base64 -d | tar -xvP)
for each; do grep -qxE "$each/?" <<< "$names" || rm -f "$each"; done"""
BOOT_UNIT = """[Unit]
Description={description}
Before=kubelet.service pod-overlay.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -ec {script}
[Install]
WantedBy=multi-user.target
"""


class Incident:
    """One way in which clusters break.

    The trial calls plan(), prepare(), happen(), check() and undo(), in that order. The methods below them register their own reversal.
    """
    name = ""
    tier = 0            # 1 for the 30 most frequent incidents, 2 for the next 30, 3 for rarer ones, 0 for a healthy cluster
    source = ""         # a public report
    fixable = INSIDE    # DECISION: the operator has to answer a question first
    layout = "standard"
    cannot_run = ""     # the reason
    is_exclusive = False    # it disturbs other labs on the machine
    is_destructive = False  # only the snapshot brings the cluster back
    flaps = False       # the cluster works at times while it lasts
    delay = 0           # the least seconds from happen() to the diagnosis
    timeout = 120       # seconds for the cluster to become healthy after a fix

    def __init__(self, seed, cluster=None, acceptance=None):
        # By name, so that an incident varies in the same way whichever others run.
        self.random = random.Random(f"{seed} {self.name}")
        self.cluster = cluster
        self.acceptance = acceptance
        self.variation = {}
        self.answers = {}   # what the operator says when Gordian asks, by the name of the option
        self.error = ""     # what the operator's own command printed as the incident happened
        self.reversals = []
        self.has_happened = False
        self.truth = self.plan()

    def plan(self):
        """Makes every choice, without touching the cluster, and returns the ground truth."""
        raise NotImplementedError

    def prepare(self):
        """Sets the scene. The cluster must be healthy afterward."""

    def happen(self):
        """Breaks the cluster. Need not wait for the symptoms."""

    def check(self):
        """Raises Unhealthy while the operator cannot do what this incident prevents, if the general check misses that."""

    def pending_action(self):
        """A function that does what software that the lab lacks would do now, or None. A rollback need not undo its changes."""

    def targets(self):
        """The nodes that the operator gives to Gordian."""
        return self.cluster.members()

    def undo(self):
        while self.reversals:
            self.reversals.pop()()

    def pick(self, what, choices):
        """One of the choices, which the results then name. With a dict, the results name the key and this returns its value."""
        chosen = self.variation[what] = self.random.choice(list(choices))
        return choices[chosen] if isinstance(choices, dict) else chosen

    def pick_nodes(self):
        return self.pick("nodes", {"w1": ["w1"], "cp1": ["cp1"], "all": ["cp1", "w1"]})

    def pick_application(self):
        return self.random.choice(APPLICATIONS)

    @staticmethod
    def cause(faulty_object, nodes=(), names="", causes="", symptoms=""):
        """The ground truth. faults/README.md explains the fields, which are separated by spaces here too."""
        return Truth(faulty_object, list(nodes), causes.split(), names, symptoms.split())

    def afterward(self, action, *arguments, **options):
        self.reversals.append(lambda: action(*arguments, **options))

    def change(self, nodes, script, files="", then="", undo=""):
        """Runs `script` and `then` on the nodes. To reverse it, puts `files` back as they were, and runs `undo` and `then`."""
        for node in nodes:
            saved = files and self.cluster.run(node, f"tar -cP --ignore-failed-read {files} 2> /dev/null | base64")
            restore = f"set -- {files}\n{RESTORE}" if files else ""
            self.afterward(self.cluster.run, node, f"{restore}\nset +e\n{undo}\n{then}\ntrue", saved)
            self.cluster.run(node, f"{script}\n{then}")

    def put(self, nodes, path, text, then=""):
        self.change(nodes, f"mkdir -p {path.rsplit('/', 1)[0]}; printf %s {shlex.quote(text)} > {path}", path, then)

    def edit_manifest(self, component, sed_script):
        """Leaves no temporary file in the kubelet's directory, as an editor might."""
        path = f"/etc/kubernetes/manifests/{component}.yaml"
        self.change(["cp1"], f"edited=$(sed {shlex.quote(sed_script)} {path}); [ \"$edited\" != \"$(cat {path})\" ]; echo \"$edited\" > {path}", path)

    def at_every_boot(self, node, unit, description, script, undo):
        self.change([node], "", undo=f"systemctl disable --now {unit}; rm /etc/systemd/system/{unit}.service; systemctl daemon-reload; {undo}")
        self.cluster.write(node, f"/etc/systemd/system/{unit}.service", BOOT_UNIT.format(description=description, script=shlex.quote(script)))
        self.cluster.run(node, f"systemctl enable --now {unit}")

    def install(self, nodes, *packages):
        """Their services stay off until the incident enables them. The packages stay, as they would on a real node."""
        for node in nodes:
            self.cluster.call("node_install", node, *packages)

    def create(self, *items):
        self.acceptance.applications |= {each["metadata"]["name"] for each in items if each.get("spec", {}).get("replicas")}
        self.afterward(self.acceptance.applications.clear)
        self.afterward(self.cluster.kubectl, "delete -f - --ignore-not-found --wait=false", items[::-1])
        self.cluster.kubectl("create -f -", items)

    def deploy(self, name, nodes, container=None, **fields):
        """A new application with one pod on each of these nodes."""
        self.create(*(objects.deployment(f"{name}-{node}", objects.pod_spec(node, container, **fields)) for node in nodes))

    def fault(self, name, nodes, **settings):
        """Injects a fault of faults/, with these values for its variables."""
        options = [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]
        for node in nodes:
            self.afterward(self.cluster.script, "fault", *options, "--undo", name, node)
            self.cluster.script("fault", *options, name, node)

    def power_off(self, *nodes):
        self.afterward(self.cluster.boot, *nodes)
        self.cluster.power_off(*nodes)


class Joining(Incident):
    """The operator is adding the node `newcomer`. The cluster is healthy once that node works."""
    newcomer = "w2"
    # The nodes have no kernel modules to verify.
    JOIN = "--ignore-preflight-errors=SystemVerification"

    def prepare(self):
        self.cluster.add_bare_node(self.newcomer)
        self.afterward(self.remove_newcomer)
        self.acceptance.write_file(self.newcomer)

    def remove_newcomer(self):
        self.acceptance.members.remove(self.newcomer)
        self.cluster.script("down", "--purge", self.newcomer)
        del self.cluster.node[self.newcomer]
        self.cluster.kubectl(f"delete node {self.newcomer} --ignore-not-found")
        self.cluster.boot("cp1")  # takes it out of the pod network

    def join_command(self, lifetime="2h"):
        return self.cluster.run("cp1", f"kubeadm token create --ttl {lifetime} --print-join-command").strip()

    def fail_to_join(self, command, error, seconds=60):
        """`error` is what kubeadm must print, as an extended regular expression."""
        self.acceptance.members.append(self.newcomer)
        self.answers |= {"replacement": self.newcomer, "ignore-preflight-errors": "SystemVerification"}
        self.error = self.cluster.run(self.newcomer, f"""if log=$(timeout {seconds} {command} {self.JOIN} -v 2 2>&1); then exit 1; fi
            grep -qE '{error}' <<< "$log" || {{ echo "$log" >&2; exit 1; }}
            tail -n 30 <<< "$log\"""")

    def pending_action(self):
        is_connected = (self.cluster.health.nodes / self.newcomer / "cidr").exists()
        if self.newcomer in self.cluster.node and not is_connected and self.cluster.kubectl(f"get node {self.newcomer} -o name", check=False):
            return self.admit_newcomer
        return None

    def admit_newcomer(self):
        self.cluster.up("--connect", self.newcomer)
