# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Follows one mutation from the healthy cluster through Gordian's repairs, and back."""
import datetime
import json
import pathlib
import shutil
import time
from typing import Any

from suite.gordian import Gordian, first_offer
from suite.trial import REACTION_SECONDS
from trial.fixes import APPLIED, FixRun
from trial.lab import Diagnosis
from trial.node import LabError

from . import grading
from .generator import Mutation
from .results import HARMFUL, HARMLESS, REFUSED, Result
from .site import NODES, Site, State

ROUNDS = 3
# A pod that has crashed for some minutes backs off for as long. After a failed fix, one check tells whether the cluster works.
RECOVERY_SECONDS, UNAIDED_RECOVERY_SECONDS = 180, 75


class Trial:
    """Writes DIRECTORY/NUMBER.log, .gordian and .json, and .original for `--to-file`."""

    def __init__(self, site: Site, number: int, mutation: Mutation, directory: pathlib.Path) -> None:
        self.site, self.mutation = site, mutation
        self.stem = directory / f"{number:03}"
        self.log = self.stem.with_suffix(".log")
        self.result: Result = {"number": number, "area": mutation.source.area, "mutation": str(mutation), "effect": "unknown"}
        self.is_as_injected = True  # False once a fix has left something that no undo knows of

    def note(self, text: str) -> None:
        with self.log.open("a") as log:
            log.write(f"== {datetime.datetime.now():%T} {text}\n")

    def inject(self) -> None:
        self.note(str(self.mutation))
        if not self.site.inject(self.mutation):
            self.result["effect"] = REFUSED
        elif symptom := self.site.symptom(self.mutation.source):
            self.result |= {"effect": HARMFUL, "symptom": symptom}
        else:
            self.result["effect"] = HARMLESS
        self.note(self.result.get("symptom", self.result["effect"]))

    def run(self, phases: list[str], wanted: dict[str, bool]) -> None:
        """Raises LabError if the lab failed, which says nothing about Gordian."""
        start = time.monotonic()
        self.inject()
        if self.result["effect"] == HARMFUL and wanted[HARMFUL] and "unaided" in phases:
            self.unaided()
        if self.result["effect"] == HARMFUL and wanted[HARMFUL] and "told" in phases:
            self.told()
        if self.result["effect"] == HARMLESS and wanted[HARMLESS]:
            time.sleep(max(0, start + REACTION_SECONDS - time.monotonic()))
            self.result["stated"] = [each["id"] for each in grading.stated(self.diagnose(self.workstation()).report)]

    def clean_up(self) -> None:
        if self.result["effect"] != REFUSED and self.is_as_injected:
            left = self.site.undo(self.mutation)
            self.note(f"after the undo: {left}" if left else "undone")

    def workstation(self) -> Gordian:
        """A new one has neither a baseline nor the journal of an earlier fix."""
        return Gordian(self.site.cluster, self.log, has_baseline=False)

    def diagnose(self, gordian: Gordian) -> Diagnosis:
        diagnosis = gordian.diagnose(NODES, is_first_use=True)
        shutil.copy(diagnosis.case, self.stem.with_suffix(".gordian"))
        self.stem.with_suffix(".json").write_text(json.dumps(diagnosis.report))
        return diagnosis

    def unaided(self) -> None:
        gordian = self.workstation()
        diagnosis = self.diagnose(gordian)
        # On a busy machine, a restart may have outlasted the wait for it.
        if not (problem := self.site.problem()):
            self.note("it has recovered by itself")
            self.result["effect"] = HARMLESS
            del self.result["symptom"]
            return
        verdict = grading.judge(self.mutation, diagnosis.report)
        broken: State = {}
        runs: list[FixRun] = []
        offers: list[list[str]] = []
        while (offer := first_offer(diagnosis.output)) and offer not in offers:
            offers.append(offer)
            broken = broken or self.site.state()
            if not (new := gordian.follow(offer, {}, None)[1]):
                break
            runs = new + runs
            problem = self.site.await_health(UNAIDED_RECOVERY_SECONDS if any(each.state == APPLIED for each in new) else 0)
            self.note(f"after the fix: {problem or 'healthy'}")
            if not problem or len(offers) == ROUNDS:
                break
            diagnosis = gordian.diagnose(NODES, is_first_use=True)
        self.result["unaided"] = verdict | {"healthy": not problem, "fixes": [each.fix for each in reversed(runs)],
                                            "rollback": self.roll_back(gordian, runs, broken)}

    def roll_back(self, gordian: Gordian, runs: list[FixRun], broken: State) -> str:
        if not runs:
            return "none"
        # The mutation comes back with its full effect, which may not have shown before the fix.
        is_undone = all(gordian.roll_back(each, may_stop_services=True) for each in runs)
        left = self.site.left_over(broken) if is_undone else ["it failed"]
        self.note("\n".join(["after the rollback:", *left]) if left else "the rollback is exact")
        self.is_as_injected = not left
        return left[0][:200] if left else "exact"

    def break_again(self) -> None:
        """After other fixes, health proves something only if the cluster is broken as before."""
        if self.is_as_injected:
            self.site.restart_readers(self.mutation.source)
        else:
            self.site.ensure_clean()
            self.site.inject(self.mutation)
            self.is_as_injected = True
        if not self.site.symptom(self.mutation.source):
            raise LabError("the mutation has no symptom the second time")

    def told(self) -> None:
        if self.result.get("unaided", {}).get("fixes"):
            self.break_again()
        gordian, source = self.workstation(), self.mutation.source
        original = self.stem.with_suffix(".original")
        original.touch(0o600)
        original.write_text(source.text)
        change = self.mutation.inverse.arguments(source.node, original)
        broken = self.site.state()
        output, runs = gordian.follow(["change", *gordian.logins(NODES), *gordian.connection, *change], {}, None)
        told: dict[str, Any] = {"change": change}
        if not runs:
            problem = f"no change was made: {(output.strip().splitlines() or [''])[-1][:200]}"
        elif runs[0].state != APPLIED:
            problem = f"the change is {runs[0].state}"
        else:
            problem = self.site.await_health(RECOVERY_SECONDS)
        self.note(f"after the change: {problem or 'healthy'}")
        self.result["told"] = told | {"healthy": not problem, "problem": problem, "rollback": self.roll_back(gordian, runs, broken)}
