# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Follows one incident from a healthy cluster to Gordian's fix, and back."""
import contextlib
import dataclasses
import datetime
import subprocess
import time

from accuracy import store
from accuracy.scoring import score
from trial.fingerprint import Fingerprints, changed, differences
from trial.fixes import APPLIED, IRREVERSIBLE
from trial.node import LabError

from . import noise
from .acceptance import Acceptance, Unhealthy
from .gordian import Gordian, first_offer, name_of
from .results import NO, NOT_APPLICABLE, YES, Result

# An operator starts Gordian half a minute after noticing the problem. Asking Gordian until it is right would hide its wrong answers.
REACTION_SECONDS = 30
SYMPTOM_SECONDS = 240
# How long Gordian may take to see that the cluster has recovered.
AGREEMENT_SECONDS = 60
ROLLBACK_SECONDS = 45
# How long the cluster must stay healthy after the fix of an incident that comes and goes.
STEADY_SECONDS = 90
# Follow the name of the incident in the names of its further cases.
FIXED, FIRST_USE = "-fixed", "-first-use"


def yes_if(condition):
    return YES if condition else NO


def keep_first_attempt(directory, name):
    """Moves the cases of an incident to DIRECTORY/cases/first-attempt, where its second attempt does not replace them."""
    kept = directory / "cases/first-attempt"
    for label in ("", FIXED, FIRST_USE):
        for each in (directory / "cases").glob(f"{name}{label}.*"):
            kept.mkdir(exist_ok=True)
            each.replace(kept / each.name)


class Site:
    """A cluster with its operator's workstation. Incidents follow each other on it."""

    def __init__(self, cluster, has_baseline=True):
        self.cluster = cluster
        self.has_baseline = has_baseline
        self.prints = Fingerprints(cluster)
        self.gordian = None
        self.is_running = False

    def ensure_started(self, log):
        if not self.is_running:
            self.cluster.start()
            self.is_running = True
            if self.gordian:
                self.gordian.forget_incidents()
        self.gordian = self.gordian or Gordian(self.cluster, log, self.has_baseline)
        self.gordian.log = log

    def give_up(self):
        """The next trial starts from the snapshot."""
        self.is_running = False


class Trial:
    """Writes what happens to DIRECTORY/NAME.log, and the cases to DIRECTORY/cases."""

    def __init__(self, site, kind, seed, directory):
        site.ensure_started(directory / f"{kind.name}.log")
        self.site, self.cluster, self.gordian = site, site.cluster, site.gordian
        self.acceptance = Acceptance(self.cluster, "cp1", self.cluster.members())
        self.incident = kind(seed, self.cluster, self.acceptance)
        self.directory = directory
        variation = ", ".join(f"{what}: {value}" for what, value in self.incident.variation.items())
        self.result = Result(kind.name, str(seed), variation or NOT_APPLICABLE, date=str(datetime.date.today()))
        self.is_reversible = not kind.is_destructive
        self.is_undone = False
        self.volatile = set()  # the names of the fingerprints that the lab changed after the fix, which a rollback cannot restore
        self.paused = 0        # seconds of the lab's own work, which do not count as time to healthy

    def note(self, text):
        with self.gordian.log.open("a") as log:
            log.write(f"== {datetime.datetime.now():%T} {text}\n")

    def run(self):
        """Returns the Result. Raises LabError if the lab failed, which says nothing about Gordian."""
        self.note(f"{self.result.variation}; ground truth: {self.incident.truth}")
        if self.incident.truth:
            self.gordian.ensure_checked_before()
        self.set_the_scene()
        if self.incident.truth:
            self.incident.happen()
            self.incident.has_happened = True
            running = [node for node in self.incident.targets() if self.cluster.is_running(node)]
            self.note(noise.disturb(self.cluster, self.incident.random, running, noise.PASSIVE))
            self.diagnose_and_fix(self.await_symptom())
        else:
            self.judge_healthy_cluster()
        return self.result

    def set_the_scene(self):
        self.acceptance.write_data()
        self.note(noise.disturb(self.cluster, self.incident.random, self.acceptance.members, noise.PASSIVE | noise.ACTIVE))
        self.incident.prepare()
        if problem := self.await_health("before the incident", self.incident.timeout):
            raise LabError(f"not healthy before the incident: {problem}")

    def problem(self):
        """What the operator cannot do, or an empty string."""
        try:
            if not self.is_undone:
                if action := self.incident.pending_action():
                    self.perform(action)
                self.incident.check()
            self.acceptance.check()
        except Unhealthy as problem:
            return str(problem)
        return ""

    def await_health(self, stage, seconds):
        """Returns the problem that remains after that time, if any."""
        deadline = time.monotonic() + seconds * self.cluster.slowdown
        while (problem := self.problem()) and time.monotonic() < deadline:
            time.sleep(2)
        self.note(f"{stage}: {problem or 'healthy'}")
        if problem:
            self.cluster.require_services()
        return problem

    def await_fix(self, stage, seconds):
        """Returns the remaining problem, if any, and the time at which the cluster became healthy."""
        problem, since = self.await_health(stage, seconds), time.monotonic()
        while not problem and self.incident.flaps and time.monotonic() < since + STEADY_SECONDS:
            time.sleep(5)
            if problem := self.problem():
                self.note(f"relapse: {problem}")
        return problem, since

    def await_symptom(self):
        start = time.monotonic()
        noticed, symptom = None, ""
        while True:
            problem, now = self.problem(), time.monotonic()
            if problem:
                noticed, symptom = noticed or now, problem
            elif not self.incident.flaps:
                noticed = None
            if noticed and now - noticed >= REACTION_SECONDS and now - start >= self.incident.delay:
                self.note(f"symptom, for {now - noticed:.0f} s: {symptom}")
                return symptom
            if not noticed and now - start > SYMPTOM_SECONDS:
                raise LabError("the incident has no symptom")
            time.sleep(5)

    def diagnose(self, truths, label, observed, is_first_use=False):
        diagnosis = self.gordian.diagnose(self.incident.targets(), is_first_use)
        self.result.version = diagnosis.report["gordian"]
        # Gordian knows a node that it cannot reach only by its address.
        truths = [dataclasses.replace(each, nodes=[*each.nodes, *(self.cluster.address(node) for node in each.nodes if node in self.cluster.node)]) for each in truths]
        store.save_input(self.directory / "cases", f"{self.incident.name}{label}", "Lab 1.34, incidents", diagnosis.case, truths,
                         trial=self.incident.name, observed=observed)
        return diagnosis, score(diagnosis.report, truths)

    def judge_healthy_cluster(self):
        self.result.healthy = YES
        self.result.agrees = yes_if(self.reports_healthy(""))

    def reports_healthy(self, label):
        deadline = time.monotonic() + AGREEMENT_SECONDS
        diagnosis, _ = self.diagnose([], label, "healthy")
        if not diagnosis.healthy():
            time.sleep(max(0, deadline - time.monotonic()))
            diagnosis, _ = self.diagnose([], label, "healthy")
        if not diagnosis.healthy():
            self.result.detail = f"still reported: {diagnosis.report['verdict']}"
        elif self.result.workaround == YES and "A workaround is still in place" not in diagnosis.output:
            self.result.detail = "the workaround is not reported"
            return False
        return diagnosis.healthy()

    def judge(self, result, symptom, is_first_use=False):
        """Diagnoses the incident, enters the outcome in `result`, and returns the first offer."""
        diagnosis, scored = self.diagnose([self.incident.truth], FIRST_USE if is_first_use else "", symptom, is_first_use)
        self.note(scored.stated())
        result.cause, result.wrong_confirmed, result.detail = scored.outcome, str(scored.wrong_confirmed()), diagnosis.report["verdict"]
        result.offer, result.healthy, result.agrees = NO, NO, yes_if(not diagnosis.healthy())
        if offer := first_offer(diagnosis.output):
            result.offer = name_of(offer)
            fix = diagnosis.report["causes"][0]["fix"]
            result.revisions, result.workaround = " ".join(fix.get("revisions", [NOT_APPLICABLE])), yes_if(fix.get("workaround"))
        return offer

    def diagnose_and_fix(self, symptom):
        start = time.monotonic()
        if offer := self.judge(self.result, symptom):
            self.fix(offer, start)

    def fingerprints(self):
        return {f"{node} {name}": value for node in self.incident.targets() if self.cluster.is_running(node)
                for name, value in self.site.prints.of(node).items()}

    def fix(self, offer, start):
        broken = {}

        def record_broken_state():
            with self.pause():
                broken.update(self.fingerprints())

        output, fix_runs = self.gordian.follow(offer, self.incident.answers, record_broken_state)
        if not fix_runs:
            self.result.detail = "the plan was refused"
            return
        self.is_reversible = False
        is_applied = any(each.state == APPLIED for each in fix_runs)
        # After a failed fix, a short wait still tells whether the cluster works.
        problem, end = self.await_fix("after the fix", self.incident.timeout if is_applied else 20)
        if problem:
            self.result.detail = f"{'after the fix' if is_applied else 'the fix failed'}: {problem}"
            self.result.agrees = yes_if(not self.gordian.diagnose(self.incident.targets()).healthy())
        else:
            self.result.healthy, self.result.seconds = YES, f"{end - start - self.paused:.0f}"
            self.result.agrees = yes_if(self.reports_healthy(FIXED))
            self.perform(self.reboot)
        if IRREVERSIBLE in output or "Point of no return" in output:
            self.result.rollback = "irreversible"
        else:
            is_done = all(map(self.gordian.roll_back, fix_runs))
            self.is_reversible = is_done and self.is_restored(broken) and not self.incident.is_destructive
            if not is_done:
                self.result.rollback, self.result.detail = NO, "the rollback failed"

    @contextlib.contextmanager
    def pause(self):
        begin = time.monotonic()
        yield
        self.paused += time.monotonic() - begin

    def perform(self, action):
        """Runs an action of the lab, and keeps its time and its changes out of Gordian's result."""
        with self.pause():
            before = self.fingerprints()
            action()
            self.volatile |= changed(before, self.fingerprints())

    def reboot(self):
        self.cluster.restart(*[node for node in self.incident.targets() if self.cluster.is_running(node)])
        if problem := self.await_fix("after a reboot", 180)[0]:
            self.result.detail = f"after a reboot: {problem}"
        self.result.reboot = yes_if(not problem)

    def is_restored(self, broken):
        deadline = time.monotonic() + ROLLBACK_SECONDS * self.cluster.slowdown
        while (left := self.left_over(broken)) and time.monotonic() < deadline:
            time.sleep(3)
        self.note("\n".join(["differences after the rollback:", *left]) if left else "the rollback is exact")
        self.result.rollback = yes_if(not left)
        if left:
            self.result.detail = f"left by the rollback: {left[0][:100]}"
        return not left

    def left_over(self, broken):
        now = self.fingerprints()

        def of(state, node):
            return {name.partition(" ")[2]: value for name, value in state.items() if name.startswith(f"{node} ") and name not in self.volatile}
        return [f"{node} {line}" for node in self.incident.targets()
                for line in differences(of(broken, node), of(now, node), self.cluster.health.is_virtual_machine(node))]

    def clean_up(self):
        """Returns the cluster to health by undoing the incident, so that its traces stay in the logs, or else from the snapshot."""
        try:
            if not self.is_reversible:
                raise LabError("the incident is destructive, or no rollback was exact")
            self.incident.undo()
            self.is_undone = True
            self.acceptance.members = self.cluster.members()
            for node in self.cluster.members():
                self.cluster.run(node, noise.UNDO)
            if self.await_health("after the lab's undo", 45):
                # A back-off lasts up to five minutes, but not beyond the kubelet's restart.
                for node in self.cluster.members():
                    self.cluster.run(node, "systemctl restart kubelet")
                if problem := self.await_health("after restarting the kubelets", 90):
                    raise LabError(f"not healthy after the undo: {problem}")
        except subprocess.SubprocessError as error:
            self.note(f"restoring the snapshot: {error}")
            self.site.give_up()


class QuickTrial(Trial):
    """Diagnoses with and without the earlier check, and follows an offer only if the recorded result has another one."""

    def __init__(self, site, kind, seed, directory, recorded):
        super().__init__(site, kind, seed, directory)
        self.recorded = recorded
        self.on_first_use = None
        self.followed = None  # the result whose offer was followed

    def diagnose_and_fix(self, symptom):
        start = time.monotonic()
        usual, self.on_first_use = self.result, dataclasses.replace(self.result)
        offers = [(usual, self.judge(usual, symptom)), (self.on_first_use, self.judge(self.on_first_use, symptom, True))]
        for result, offer in offers:
            if offer and not self.followed and not (self.recorded and self.recorded.offer == result.offer):
                self.result = self.followed = result
                self.fix(offer, start)
            elif offer:
                result.healthy = NOT_APPLICABLE
        self.result = usual
