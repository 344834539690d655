# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The results of a run: one line of JSON for each, appended as it arrives."""
import itertools
import json
import math
import pathlib
import threading
from typing import Any

from .grading import CONTAINER, OBJECT

type Result = dict[str, Any]

# The API server refuses some mutations, or fills a deleted field in again.
HARMFUL, HARMLESS, REFUSED = "harmful", "harmless", "refused"
MEASURES = ("unaided", "told", "stated")


def has_failed(result: Result) -> bool:
    return "error" in result or ("told" in result and not (result["told"]["healthy"] and result["told"]["rollback"] == "exact"))


def status_of(result: Result) -> str:
    return "FAIL" if has_failed(result) else "PASS" if result.keys() & MEASURES else "SKIP"


def line_of(result: Result) -> str:
    words = [f"{result['number']} {result['mutation']}", result.get("error") or result.get("symptom") or result["effect"]]
    if unaided := result.get("unaided"):
        words.append(f"unaided: names {unaided['first']}, {unaided['wrong']} wrong, {'healthy' if unaided['healthy'] else 'not healthy'} "
                     f"after {' and '.join(unaided['fixes']) or 'no fix'}" + (f", rollback: {unaided['rollback']}" if unaided["fixes"] else ""))
    if told := result.get("told"):
        words.append(f"told: {'healthy' if told['healthy'] else told['problem']}, rollback: {told['rollback']}")
    if "stated" in result:
        words.append(f"stated: {', '.join(result['stated']) or 'no cause'}")
    return f"{status_of(result):6} {'; '.join(words)} [{result['seconds']} s]"


def summary(results: list[Result]) -> list[str]:
    effects = [each["effect"] for each in results]
    lines = [f"{len(results)} mutations: {', '.join(f'{effects.count(each)} {each}' for each in (HARMFUL, HARMLESS, REFUSED))}"]
    if unaided := [each["unaided"] for each in results if "unaided" in each]:
        firsts = [each["first"] for each in unaided]
        lines.append(f"unaided, of {len(unaided)}: object named first {firsts.count(OBJECT)}, only its container {firsts.count(CONTAINER)}, "
                     f"healthy {sum(each['healthy'] for each in unaided)}, with a wrong cause {sum(each['wrong'] > 0 for each in unaided)}, "
                     f"with a wrong confirmed one {sum(each['wrong_confirmed'] > 0 for each in unaided)}")
    if told := [each["told"] for each in results if "told" in each]:
        lines.append(f"told, of {len(told)}: healthy {sum(each['healthy'] for each in told)}, "
                     f"exact rollback {sum(each['rollback'] == 'exact' for each in told)}")
    if stated := [each["stated"] for each in results if "stated" in each]:
        lines.append(f"harmless, of {len(stated)}: with a stated cause {sum(map(bool, stated))}")
    statuses = [status_of(each) for each in results]
    return [*lines, f"{statuses.count('PASS')} passed, {statuses.count('FAIL')} failed"]


class Results:
    """The last line for a number counts. Thread-safe."""

    def __init__(self, path: pathlib.Path, seed: int) -> None:
        self.path, self.seed = path, seed
        self.lock = threading.Lock()
        text = path.read_text() if path.exists() else ""
        # A run that was killed may have left half a line.
        if text != (complete := text[:text.rfind("\n") + 1]):
            path.write_text(complete)
        self.by_number: dict[int, Result] = {each["number"]: each for each in map(json.loads, complete.splitlines())}
        if other := {each["seed"] for each in self.by_number.values()} - {seed}:
            raise ValueError(f"{path} is from another seed: pass --seed {other.pop()}, or another --output")

    def add(self, result: Result) -> Result:
        """Keeps the phases of an earlier result that this one has not run."""
        with self.lock, self.path.open("a") as file:
            earlier = self.by_number.get(result["number"], {})
            kept = {key: earlier[key] for key in MEASURES if key in earlier and earlier["effect"] == result["effect"]}
            merged = self.by_number[result["number"]] = {"seed": self.seed} | kept | result
            file.write(json.dumps(merged) + "\n")
        return merged


class Queue:
    """Hands out `numbers`, or else all in order until enough mutations are harmful and enough harmless ones are diagnosed. Thread-safe."""

    def __init__(self, results: Results, phases: list[str], harmful: int, harmless: int, numbers: list[int]) -> None:
        self.results, self.phases = results, phases
        self.is_rerun = bool(numbers)
        self.numbers = iter(numbers) if numbers else itertools.count(1)
        self.missing = {HARMFUL: math.inf, HARMLESS: math.inf if harmless else 0} if numbers else {HARMFUL: harmful, HARMLESS: harmless}
        self.running = 0
        self.finished: list[Result] = []
        self.resumed: list[Result] = []  # those of them that are from an earlier run
        self.changed = threading.Condition()

    def take(self) -> tuple[int, dict[str, bool]] | None:
        """The next number without a complete result, and for each effect whether it is still to be measured."""
        with self.changed:
            while True:
                # Near the end, that depends on those that are running. Waiting gives the same mutations with any number of labs.
                self.changed.wait_for(lambda: not any(0 < each <= self.running for each in self.missing.values()))
                wanted = {effect: missing > 0 for effect, missing in self.missing.items()}
                if not any(wanted.values()) or not (number := next(self.numbers, None)):
                    return None
                earlier = self.results.by_number.get(number)
                if self.is_rerun or not earlier or not self.is_complete(earlier, wanted):
                    self.running += 1
                    return number, wanted
                self.resumed.append(earlier)
                self.count(earlier)

    def is_complete(self, result: Result, wanted: dict[str, bool]) -> bool:
        needs = {HARMFUL: self.phases, HARMLESS: ["stated"]}[result["effect"]] if wanted.get(result["effect"]) else []
        return "error" not in result and all(each in result for each in needs)

    def count(self, result: Result) -> None:
        if result["effect"] in self.missing:
            self.missing[result["effect"]] -= 1
        self.finished.append(result)

    def finish(self, result: Result | None) -> None:
        """None ends the run."""
        with self.changed:
            self.running -= 1
            if result:
                self.count(result)
            else:
                self.cancel()
            self.changed.notify_all()

    def cancel(self) -> None:
        with self.changed:
            self.missing = dict.fromkeys(self.missing, 0)
            self.changed.notify_all()
