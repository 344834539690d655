# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Runs gordianctl fix on the lab's nodes: list, plan, apply and roll back."""
import dataclasses
import re
import subprocess
import time

from .packs import records

# The plan's warning for an irreversible step; see app/cli/plantext.cpp.
IRREVERSIBLE = "This step cannot be rolled back"
# States that `fix status` prints; see app/report/fixrunphrases.cpp.
NOT_STARTED, APPLIED, ROLLED_BACK = "not started", "applied and verified", "rolled back"
STUCK = "partially rolled back: action required"


@dataclasses.dataclass
class KnownFix:
    """A fix as defined in its pack."""
    id: str
    causes: list          # empty for a fix that is written for a kind of object
    irreversible: int     # number of steps that the pack marks as irreversible


def known_fixes():
    shared = records("actions")
    found = {}
    for name, fix in records("fixes").items():
        # A step may be the name of a shared action.
        steps = [shared[step] if isinstance(step, str) else step for step in fix["actions"]]
        found[name] = KnownFix(name, fix.get("causes", []), sum(bool(step.get("irreversible")) for step in steps))
    return found


@dataclasses.dataclass
class CommandResult:
    code: int
    text: str
    took: float


@dataclasses.dataclass
class FixRun:
    id: str
    fix: str
    state: str


def fix_runs_in(status):
    """`status` is the output of `gordianctl fix status`."""
    lines = [line.split("\t") for line in status.splitlines()]
    return [FixRun(line[0], line[2], line[3]) for line in lines if len(line) == 4]


class TrialError(Exception):
    """A trial failed; the message says why."""


class FixRunner:
    """Runs fixes on the nodes of one trial."""

    def __init__(self, lab, trial):
        self.lab = lab
        self.trial = trial
        self.fixes = known_fixes()

    def run_command(self, verb, *arguments, timeout=600):
        start = time.monotonic()
        run = subprocess.run([self.lab.program, "fix", verb, *arguments, "--lang", "en"], env=self.lab.environment, text=True,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, timeout=timeout)
        return CommandResult(run.returncode, run.stdout, time.monotonic() - start)

    def offered(self, causes, timeout=90):
        """The fixes that Gordian offers for these causes, in its order. Retries because a component in a restart loop
        may briefly look healthy."""
        end = time.monotonic() + timeout
        while True:
            output = self.run_command("list", *self.lab.targets(self.trial))
            found = self.of_causes(output, causes)
            if found or time.monotonic() > end:
                return found, output
            print(f"       no fix for {', '.join(causes)} is offered: {output.text.strip()[:200]}", flush=True)

    def of_causes(self, output, causes):
        ids = list(dict.fromkeys(re.findall(r"--fix ([\w-]+)", output.text)))
        lost = [each for each in ids if each not in self.fixes]
        if lost:
            raise TrialError(f"offered fixes not found in any pack: {', '.join(lost)}")
        return [each for each in ids if set(causes) & set(self.fixes[each].causes)]

    def plan(self, fix):
        """The plan's text and its hash."""
        output = self.run_command("plan", *self.lab.targets(self.trial), "--fix", fix)
        hashes = re.findall(r"--yes ([0-9a-f]{64})", output.text)
        if output.code != 0 or not hashes:
            raise TrialError(f"no plan for {fix} (exit {output.code}):\n{output.text}")
        return output.text, hashes[0]

    def apply_command(self, fix, digest):
        return [self.lab.program, "fix", "apply", *self.lab.targets(self.trial), "--fix", fix, "--yes", digest, "--lang", "en"]

    def apply(self, fix, digest):
        """Returns the fix run and the command result. Raises TrialError unless the fix was applied."""
        output = self.run_command("apply", *self.lab.targets(self.trial), "--fix", fix, "--yes", digest)
        made = self.newest()
        if made is None or made.fix != fix or made.state != APPLIED:
            raise TrialError(f"{fix} was not applied ({made.state if made else 'no fix run'}, exit {output.code}):\n{output.text}")
        return made, output

    def resume(self, fix_run):
        return self.run_command("resume", fix_run, *self.lab.ssh_options(self.trial.node()))

    def rollback(self, fix_run):
        return self.run_command("rollback", fix_run, *self.lab.ssh_options(self.trial.node()))

    def fix_runs(self):
        """All fix runs of this test run, newest first."""
        return fix_runs_in(self.run_command("status").text)

    def newest(self):
        return next(iter(self.fix_runs()), None)

    def state(self, fix_run):
        return next((each.state for each in self.fix_runs() if each.id == fix_run), "not found")
