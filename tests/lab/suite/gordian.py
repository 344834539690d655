# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Uses gordianctl as an operator does: in a terminal, as an account with sudo, and only with the commands that it prints."""
import contextlib
import json
import os
import pathlib
import re
import select
import shlex
import shutil
import subprocess
import tempfile
import termios
import time

from trial.fixes import ROLLED_BACK, fix_runs_in
from trial.lab import Diagnosis

SAVED_CLUSTER = "lab"
COMMAND_SECONDS = 900
LAST_EXIT_CODE = 5
# See app/cli/commands/fixcommand.cpp.
YES_OR_NO = re.compile(r"\(yes/no\)\W*\Z")
QUESTION = re.compile(r"Your answer for (\S+) \(empty to cancel\):\s*\Z")
POINT_OF_NO_RETURN = re.compile(r"Type (\S+) to continue:\s*\Z")


class GordianFailed(Exception):
    """It crashed, hung or wrote no report. Unlike a LabError, this earns no second attempt."""


def first_offer(output):
    """The words after `gordianctl` in the diagnosis's next step, if that is a fix or a recovery."""
    step = re.search(r"^Next step:(?:.+\n)+", output, re.M)
    command = step and re.search(r"^ *\$ gordianctl (fix\b.*)", step[0], re.M)
    return shlex.split(command[1]) if command else []


def name_of(offer):
    return offer[offer.index("--fix") + 1]


class Gordian:
    """One workstation, with its own home directory, for one cluster."""

    def __init__(self, cluster, log, has_baseline=True):
        self.cluster = cluster
        self.home = pathlib.Path(tempfile.mkdtemp(dir=cluster.work))
        self.home_when_checked = self.home.with_suffix(".checked")
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "LANG": "C.UTF-8", "NO_COLOR": "1", "TERM": "dumb"}
        self.connection = ["--identity", cluster.node["cp1"]["key"], "--known-hosts", str(cluster.known), "--ssh-config", "none"]
        self.saved = self.logins(cluster.members())
        self.has_baseline = has_baseline  # False: every diagnosis is the first one of this cluster
        self.log = log
        self.run("clusters", "add", SAVED_CLUSTER, *self.saved, "--identity", cluster.node["cp1"]["key"], "--ssh-config", "none")

    def ensure_checked_before(self):
        """A saved cluster has a check from when it was healthy."""
        if not self.home_when_checked.exists():
            self.diagnose(self.cluster.members())
            shutil.copytree(self.home, self.home_when_checked)

    def forget_incidents(self):
        """For a cluster that has returned to its snapshot: an unfinished fix would block the next one."""
        if self.home_when_checked.exists():
            shutil.rmtree(self.home)
            shutil.copytree(self.home_when_checked, self.home)

    def logins(self, nodes):
        return [f"lab@{self.cluster.address(node)}" for node in nodes]

    def run(self, *arguments, answers=None, before_consent=None):
        """Returns the exit code and the output. Gives `answers`, by option, and agrees to the plan; `before_consent` is called at the first prompt."""
        ours, theirs = os.openpty()
        termios.tcsetwinsize(theirs, (50, 1000))
        process = subprocess.Popen(["setsid", "--ctty", "--wait", self.cluster.program, *arguments], env=self.environment,
                                   stdin=theirs, stdout=theirs, stderr=theirs)
        os.close(theirs)
        output, answered, deadline = b"", 0, time.monotonic() + COMMAND_SECONDS * self.cluster.slowdown
        try:
            with contextlib.suppress(OSError):  # how a terminal reports its end
                while select.select([ours], [], [], max(0, deadline - time.monotonic()))[0]:
                    output += os.read(ours, 65536).replace(b"\r", b"")
                    if (reply := self.reply_to(output[answered:][-300:].decode(errors="replace"), answers or {})) is not None:
                        before_consent, answered = before_consent and before_consent(), len(output)
                        os.write(ours, f"{reply}\n".encode())
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(5)
        finally:
            process.kill()
            os.close(ours)
        text = output.decode(errors="replace")
        with self.log.open("a") as log:
            log.write(f"\n$ gordianctl {shlex.join(map(str, arguments))}\n{text}\n[exit code {process.wait()}]\n")
        if not 0 <= process.returncode <= LAST_EXIT_CODE:
            raise GordianFailed(f"gordianctl {arguments[0]} ended with {process.returncode}: {text[-600:]}")
        return process.returncode, text

    @staticmethod
    def reply_to(text, answers):
        """None if nothing is asked. A question that the incident does not expect is canceled."""
        if question := QUESTION.search(text):
            return str(answers.get(question[1], ""))
        word = POINT_OF_NO_RETURN.search(text)
        return word[1] if word else "yes" if YES_OR_NO.search(text) else None

    def diagnose(self, nodes, is_first_use=False):
        report, case = self.cluster.work / "report.json", self.cluster.work / ("first.gordian" if is_first_use else "run.gordian")
        report.unlink(missing_ok=True)
        case.unlink(missing_ok=True)
        targets = ["--cluster", SAVED_CLUSTER] if self.has_baseline and not is_first_use and self.logins(nodes) == self.saved else self.logins(nodes)
        start = time.monotonic()
        code, output = self.run("diagnose", *targets, *self.connection, "--quiet", f"--json={report}", "--case", case)
        if not report.exists():
            raise GordianFailed(f"gordianctl wrote no report (exit code {code}): {output[-600:]}")
        addresses = {node: self.cluster.address(node) for node in nodes}
        return Diagnosis(code, output, json.loads(report.read_text()), addresses, time.monotonic() - start, case)

    def follow(self, offer, answers, before_consent):
        """Runs the offered command. Returns its output, and the fix runs that it started, newest first."""
        earlier = {each.id for each in self.fix_runs()}
        _, output = self.run(*offer, "--quiet", answers=answers, before_consent=before_consent)
        return output, [each for each in self.fix_runs() if each.id not in earlier]

    def fix_runs(self):
        return fix_runs_in(self.run("fix", "status")[1])

    def roll_back(self, fix_run, may_stop_services=False):
        """Gordian has already rolled back a fix that failed."""
        if fix_run.state == ROLLED_BACK:
            return True
        code, output = self.run("fix", "rollback", fix_run.id, *self.connection, "--quiet")
        return code == 0 or (may_stop_services and "The changes were undone, but these services" in output)
