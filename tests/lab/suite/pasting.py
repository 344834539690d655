# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Follows an incident without SSH: the operator pastes what they see, and then the output of each command that Gordian suggests."""
import json
import re

from accuracy.scoring import score

from .acceptance import Unhealthy
from .results import ROOT_CAUSE
from .trial import Trial

MAX_EXCHANGES = 3
COMMAND_SECONDS = 45
OPERATOR_KUBECONFIG = "/run/operator.conf"


class PastingTrial(Trial):
    """Nothing is fixed. `exchanges` has each command with its output; the first one is the operator's own."""

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.exchanges = []

    def first_sight(self):
        """The error of the operator's own command, or else the nodes and pods, and what fails among them."""
        if self.incident.error:
            return self.incident.error
        commands = [("get nodes",), ("get pods -A -o wide",)]
        try:
            self.incident.check()
            self.acceptance.check_what_runs()
            self.acceptance.check_new_pods()  # they stay, for the suggested commands to find
        except Unhealthy as problem:
            commands += [problem.shown_by] if problem.shown_by else []
        text = ""
        for command in commands:
            run = self.acceptance.attempt(*command, seconds=40)
            text += f"$ kubectl {command[0]}\n{run.stdout}{run.stderr}"
            if run.returncode:
                break
        return text

    def affected_node(self):
        """Or the one with kubectl, if the operator cannot log in there."""
        nodes = [node for node in self.incident.truth.nodes if node in self.cluster.node and self.cluster.is_running(node)]
        return nodes[0] if nodes else self.acceptance.admin

    def run_suggested(self, command):
        """As root on the affected node, with the operator's kubeconfig. Only the names of nodes are filled in."""
        node, admin = self.affected_node(), self.acceptance.admin
        faulty = next((each for each in self.incident.truth.nodes if each in self.cluster.node), node)
        command = re.sub(r"\bHOST\b", self.cluster.address(admin), re.sub(r"\bNODE\b", faulty, command))
        kubeconfig = self.cluster.run(admin, "cat /home/lab/.kube/config", check=False)
        # The nodes have no keys for each other, and a command for the affected node is already there.
        command = f"ssh() {{ shift; sh -c \"$*\"; }}\n{command}" if node == faulty else command
        script = f"set +e; cat > {OPERATOR_KUBECONFIG}; export KUBECONFIG={OPERATOR_KUBECONFIG}; exec < /dev/null 2>&1\n{command}"
        return self.cluster.run(node, script, kubeconfig, COMMAND_SECONDS, check=False)

    def triage(self, text):
        paste, report, case = (self.cluster.work / name for name in ("paste.txt", "triage.json", "triage.gordian"))
        paste.write_text(text)
        self.gordian.run("triage", *([case] if self.exchanges[1:] else []), paste, "--case", case, f"--json={report}")
        return json.loads(report.read_text())

    def diagnose_and_fix(self, symptom):
        # A pasted text need not say which node it is from.
        truth = [type(self.incident.truth)(**vars(self.incident.truth) | {"nodes": []})]
        (self.cluster.work / "triage.gordian").unlink(missing_ok=True)
        self.exchanges = [("", self.first_sight())]
        while True:
            report = self.triage(self.exchanges[-1][1])
            scored = score(report, truth)
            self.note(f"after {len(self.exchanges) - 1} commands: {scored.stated()}")
            if scored.outcome == ROOT_CAUSE or not report["next"] or len(self.exchanges) > MAX_EXCHANGES:
                break
            command = report["next"][0]["command"]
            self.exchanges.append((command, self.run_suggested(command)))
        self.result.cause, self.result.wrong_confirmed = scored.outcome, str(scored.wrong_confirmed())
        self.result.detail = f"after {len(self.exchanges) - 1} commands: {report['verdict']}"
        self.acceptance.remove_pods()
