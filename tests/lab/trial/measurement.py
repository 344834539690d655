# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Injects faults, diagnoses the cluster once and scores the result."""
import datetime
import itertools
import pathlib
import shutil
import subprocess
import threading
import time

from accuracy import store
from accuracy.scoring import OUTCOMES, rank

from .health import RESTARTING

# An operator starts Gordian half a minute after an alert. A node becomes NotReady after 50 s.
AFTER_ALERT, WITHOUT_ALERT = 30, 60
# For the second column of first-attempts.tsv, which groups the faults that were written as one series.
NO_SERIES = "-"


def recorded_outcomes():
    """By fault: the worst outcome of its saved cases or, without one, that of its first attempt."""
    missed = {row["case"]: row["outcome"] for row in store.read_table(store.KNOWN_MISSES)}
    saved = sorted(((missed.get(each["name"], OUTCOMES[0]), each["trial"]) for each in store.entries() if "trial" in each and each["truth"]),
                   key=lambda each: rank(each[0]))
    return {row["fault"]: row["outcome"] for row in store.read_table(store.FIRST_ATTEMPTS)} | {fault: outcome for outcome, fault in saved}


def is_known_miss(outcome, recorded):
    """A fault without a record must get its root cause."""
    return rank(recorded) > 0 and rank(outcome) <= rank(recorded)


class Results:
    """Prints, counts and saves the results of all labs of one run. Thread-safe."""

    def __init__(self, directory, strict):
        self.directory = directory
        self.scores = []
        self.counts = {"PASS": 0, "KNOWN": 0, "FAIL": 0}
        self.numbers = itertools.count(1)
        self.lock = threading.RLock()
        self.recorded = {} if strict else recorded_outcomes()

    def report(self, status, text):
        with self.lock:
            self.counts[status] += 1
            print(f"{status:6} {text}", flush=True)

    def add(self, lab, trial, diagnosis, name, observed):
        """`observed`: what the lab's own health check saw."""
        score = trial.score(diagnosis)
        group = f"Lab {lab.version()}, clean"
        status = "KNOWN" if is_known_miss(score.outcome, self.recorded.get(name)) else "FAIL"
        if not score.is_miss() and (trial.right(diagnosis) if trial.faults else diagnosis.healthy()):
            status = "PASS"
        with self.lock:
            self.scores.append(({"group": group, "truth": trial.faults}, score))
            self.report(status, f"{name}: {score.outcome}: {score.stated()} [{observed}; diagnosis took {diagnosis.took:.0f} s]")
            self.save(lab, group, name, diagnosis.case, trial.truths(diagnosis), observed)
            for fault in trial.faults:
                if fault.is_blind:
                    store.record_first_attempt([fault.name, NO_SERIES, str(datetime.date.today()), diagnosis.report["gordian"],
                                                group, score.outcome, score.stated()])

    def save(self, lab, group, name, source, truths, observed):
        if self.directory:
            store.save_input(self.directory, f"{next(self.numbers):03}-{name}", group, source, truths, trial=name, observed=observed,
                             topology=lab.topology, lab=lab.environment["LAB_NAME"])


def await_symptoms(lab, trial):
    """Decides when to diagnose without asking Gordian: polling until it is right would hide its wrong results."""
    if trial.words("Wait"):
        time.sleep(max(map(int, trial.words("Wait"))))
        return lab.health.problem()
    start = quiet = time.monotonic()
    while True:
        problem, now = lab.health.problem(), time.monotonic()
        if not problem or RESTARTING in problem:
            quiet = now
        if now - start >= WITHOUT_ALERT or (now - quiet >= AFTER_ALERT and len(trial.faults) == 1):
            return problem
        time.sleep(4)


def measure(lab, trial, results):
    """Leaves the faults in place and returns Gordian's diagnosis."""
    for fault in trial.faults:
        lab.inject(fault)
    observed = await_symptoms(lab, trial) or "no symptom seen by the lab"
    diagnosis = lab.diagnose(trial)
    results.add(lab, trial, diagnosis, trial.name(), observed)
    return diagnosis


def save_bundle(lab, trial, diagnosis, results):
    """What a user would attach to a ticket, if the API server can still provide it."""
    path = pathlib.Path("var/tmp/dump")
    try:
        lab.inside("cp1", f"timeout 30 kubectl cluster-info dump --all-namespaces --output-directory /{path}")
        results.save(lab, "Bundles (kubectl cluster-info dump)", trial.name(), lab.disk("cp1") / path, trial.truths(diagnosis), "")
    except subprocess.SubprocessError:
        print(f"       {trial.name()}: no bundle, since kubectl cluster-info dump fails", flush=True)
    shutil.rmtree(lab.disk("cp1") / path, ignore_errors=True)
