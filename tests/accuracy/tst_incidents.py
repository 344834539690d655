#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The parts of the incident suite that need no nodes.    tst_incidents.py GORDIANCTL"""
import dataclasses
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lab"))
from trial.faults import CAUSE_IDS  # noqa: E402

from accuracy.scoring import SYMPTOMS  # noqa: E402
from suite import results  # noqa: E402
from suite.catalog import KINDS  # noqa: E402
from suite.cluster import LAYOUTS  # noqa: E402
from suite.gordian import Gordian, first_offer, name_of  # noqa: E402
from suite.schedule import Schedule  # noqa: E402
from suite.trial import keep_first_attempt  # noqa: E402

PROGRAM = sys.argv.pop(1)
BY_NAME = {kind.name: kind for kind in KINDS}
RUNNABLE = [kind for kind in KINDS if kind.tier and not kind.cannot_run]
FIXED = results.Result("old-cni-config", "1", "nodes: w1", "root cause", "0", "a-fix", "yes", "yes", "yes", "yes", "60")


def gordianctl(*arguments):
    return subprocess.run([PROGRAM, *arguments, "--lang", "en"], text=True, capture_output=True, check=False).stdout


class Catalog(unittest.TestCase):
    def test_each_tier_has_thirty_incidents_and_fifty_run(self):
        self.assertEqual(len(BY_NAME), len(KINDS))
        self.assertEqual([sum(kind.tier == tier for kind in KINDS) for tier in (1, 2)], [30, 30])
        self.assertGreaterEqual(len(RUNNABLE), 50)

    def test_every_ground_truth_is_usable(self):
        for kind in RUNNABLE:
            for seed in range(10):
                with self.subTest(kind.name, seed=seed):
                    truth = kind(seed).truth
                    self.assertIn(kind.layout, LAYOUTS)
                    self.assertTrue(kind.source.startswith("https://") and kind.__doc__)
                    for symptom in ("kubelet on w1 exits with an error", "Node w1 is NotReady", "Pod site/cart is not ready"):
                        self.assertIsNone(re.search(truth.names, symptom))
                    self.assertEqual([each for each in [*truth.causes, *truth.symptoms] if each not in {*CAUSE_IDS, *SYMPTOMS} and "derived." not in each], [])

    def test_a_seed_repeats_its_variations_and_another_changes_them(self):
        def variations(seed):
            return [kind(seed).variation for kind in RUNNABLE]
        self.assertEqual(variations(1), variations(1))
        self.assertGreater(sum(one != other for one, other in zip(variations(1), variations(2))), len(RUNNABLE) / 3)


class Offers(unittest.TestCase):
    def test_only_the_next_step_counts(self):
        fix = "Next step: Automated fix available: A long\ntitle\n  $ gordianctl fix apply lab@w1 --fix swap-off\n\nMore\n"
        self.assertEqual(name_of(first_offer(fix)), "swap-off")
        self.assertEqual(first_offer("Next step: Look.\n  $ df -h\n\nHow to fix\n  $ gordianctl recover certificates\n"), [])

    def test_the_offer_is_found_in_a_real_diagnosis(self):
        self.assertEqual(first_offer(gordianctl("diagnose", "--demo", "--quiet"))[:2], ["fix", "apply"])

    def test_a_question_gets_only_the_answer_of_the_incident(self):
        self.assertEqual(Gordian.reply_to("Your answer for snapshot (empty to cancel):\n", {"snapshot": "/root/a.db"}), "/root/a.db")
        self.assertEqual(Gordian.reply_to("Your answer for member (empty to cancel):\n", {"snapshot": "/root/a.db"}), "")
        self.assertIsNone(Gordian.reply_to("Applying\n", {}))


class Results(unittest.TestCase):
    def test_only_a_regression_fails(self):
        kind = BY_NAME[FIXED.incident]
        broken = dataclasses.replace(FIXED, healthy="no", reboot="-", seconds="-")
        wrong = dataclasses.replace(broken, wrong_confirmed="1")
        rows = [(FIXED, broken, "PASS"), (broken, broken, "KNOWN"), (broken, FIXED, "FAIL"), (wrong, broken, "FAIL"),
                (broken, dataclasses.replace(FIXED, variation="nodes: all"), "NEW"), (dataclasses.replace(FIXED, reboot="no"), broken, "KNOWN"),
                (dataclasses.replace(FIXED, rollback="irreversible"), FIXED, "FAIL"), (dataclasses.replace(broken, offer="no"), broken, "FAIL"),
                (dataclasses.replace(FIXED, rollback="irreversible"), broken, "PASS"), (dataclasses.replace(FIXED, rollback="no"), broken, "FAIL"),
                (dataclasses.replace(broken, cause="false all-clear"), dataclasses.replace(broken, cause="unknown"), "FAIL")]
        self.assertEqual([results.status_of(now, kind, {kind.name: before}) for now, before, _ in rows], [status for _, _, status in rows])

    def test_a_fix_outside_the_cluster_is_not_expected(self):
        down = results.Result("node-down", "1", "-", "root cause", "0", "no", "no", "yes")
        self.assertEqual(down.misses(BY_NAME["node-down"]), [])
        self.assertIn("| **Repaired** | - | 1 of 1 | 1 of 1 |", results.totals(KINDS, {each.incident: each for each in (down, FIXED)}))

    def test_a_workaround_is_not_counted_as_a_repair(self):
        bypassed = dataclasses.replace(FIXED, workaround="yes")
        figures = results.figures(KINDS, {bypassed.incident: bypassed}, (1, 2))
        self.assertEqual([figures["**Repaired**"], figures["Working again through a workaround"]], ["0 of 1", "1 of 1"])
        self.assertEqual(results.status_of(bypassed, BY_NAME[FIXED.incident], {FIXED.incident: FIXED}), "FAIL")

    def test_results_survive_the_file(self):
        with tempfile.TemporaryDirectory() as directory:
            path = pathlib.Path(directory, "results.tsv")
            results.write(path, [dataclasses.replace(FIXED, detail='"two"\tlines\nhere')])
            self.assertEqual(results.read(path), {FIXED.incident: dataclasses.replace(FIXED, detail='"two" lines here')})

    def test_a_second_attempt_keeps_the_cases_of_the_first(self):
        own, other = {"node-down.gordian", "node-down.json", "node-down-fixed.gordian"}, {"node-down-twice.gordian"}
        with tempfile.TemporaryDirectory() as directory:
            cases = pathlib.Path(directory, "cases")
            cases.mkdir()
            for name in own | other:
                (cases / name).touch()
            keep_first_attempt(cases.parent, "node-down")
            self.assertEqual({each.name for each in (cases / "first-attempt").iterdir()}, own)
            self.assertEqual({each.name for each in cases.glob("*.*")}, other)

    def test_only_a_complete_success_makes_a_fix_tested(self):
        def is_tested(**changes):
            return "\nsome-fix@1\n" in results.tested_fixes([dataclasses.replace(FIXED, revisions="some-fix@1", **changes)])
        self.assertEqual([is_tested(), is_tested(healthy="no"), is_tested(reboot="no"), is_tested(rollback="no")], [True, False, False, False])

    def test_the_tables_are_current(self):
        self.assertEqual(results.DOCUMENT.read_text(), results.document(KINDS, results.read(results.BASELINE)))
        self.assertEqual(results.README.read_text(), results.readme(KINDS, results.read(results.BASELINE)))


class Jobs(unittest.TestCase):
    def test_each_incident_is_handed_out_once_and_no_job_returns_to_a_layout(self):
        for count in (1, 2, 3):
            schedule, taken = Schedule(RUNNABLE), {job: [] for job in range(count)}
            active = list(taken)
            while active:
                for job in list(active):
                    kind = schedule.next_for(job)
                    taken[job].append(kind) if kind else active.remove(job)
            self.assertCountEqual([kind for kinds in taken.values() for kind in kinds], RUNNABLE)
            for kinds in taken.values():
                changes = sum(one.layout != other.layout for one, other in zip(kinds, kinds[1:]))
                self.assertEqual(changes + 1, len({kind.layout for kind in kinds}))


unittest.main()
