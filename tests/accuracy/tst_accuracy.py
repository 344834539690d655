#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The scoring rules, the record of first attempts, and the parts of the lab that need no nodes."""
import itertools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "lab"))
from trial.faults import CAUSE_IDS, DIRECTORY, all_faults, faults_of  # noqa: E402
from trial.traps import NO_DAMAGE, NOT_PREDICTED, all_batches, status_of  # noqa: E402

from accuracy import store, tables  # noqa: E402
from accuracy.scoring import Truth, score  # noqa: E402

LIMIT = Truth("unit kubelet TasksMax", ["w1"], ["derived.unit-differs"], "TasksMax", ["not-ready"], ["systemctl cat kubelet"])
BINDING = Truth("api clusterrolebinding admins", causes=["binding-missing"], symptoms=["forbidden"])


def cause(sentence, **more):
    return {"id": "other", "node": "10.0.0.2", "confidence": "confirmed", "title": "", "sentence": sentence} | more


def report(*causes, situation="not-known", commands=()):
    return {"nodes": [{"id": "10.0.0.1", "name": "cp1"}, {"id": "10.0.0.2", "name": "w1"}], "causes": causes, "verdict": "",
            "headline": {"situation": situation}, "next": [{"command": each} for each in commands]}


class Scoring(unittest.TestCase):
    def expect(self, truths, *rows):
        self.assertEqual([score(given, truths).outcome for _, given in rows], [outcome for outcome, _ in rows])

    def test_each_outcome(self):
        self.expect([LIMIT], ("root cause", report(cause("TasksMax is 6"))), ("symptom only", report(cause("", title="Node is NotReady"))),
                    ("useful command", report(commands=["systemctl cat kubelet"])), ("unknown", report(commands=["df"])),
                    ("false all-clear", report(situation="healthy")), ("wrong", report(cause("Swap is on"))))

    def test_only_the_first_stated_cause_on_the_right_node_counts(self):
        self.expect([LIMIT], ("wrong", report(cause("Swap is on", proof=[{"lines": ["TasksMax=6"]}], why="TasksMax"))),
                    ("wrong", report(cause("TasksMax is 6", node="10.0.0.1"))),
                    ("wrong", report(cause("Swap is on"), cause("TasksMax is 6"))),
                    ("wrong", report(cause("Nice differs", id="derived.unit-differs"))),
                    ("unknown", report(cause("TasksMax is 6", confidence="possible"))))

    def test_a_wrong_confirmed_cause_is_a_miss_at_any_rank(self):
        self.assertFalse(score(report(cause("TasksMax is 6")), [LIMIT]).is_miss())
        self.assertTrue(score(report(cause("TasksMax is 6"), cause("Swap is on")), [LIMIT]).is_miss())

    def test_a_pair_needs_both_causes(self):
        binding = cause("", id="binding-missing")
        self.expect([LIMIT, BINDING], ("root cause", report(binding, cause("TasksMax"))), ("unknown", report(binding)),
                    ("wrong", report(binding, cause("Swap is on"))))

    def test_a_true_but_general_cause_is_a_symptom(self):
        truth = Truth("file config.toml snapshotter", names="zfs", symptoms=["config-rejected"])
        self.expect([truth], ("symptom only", report(cause("", id="config-rejected"))), ("wrong", report(cause("config-rejected"))))

    def test_a_known_cause_is_not_excused_by_the_symptom_that_it_mentions(self):
        self.expect([LIMIT], ("wrong", report(cause("w1 is NotReady because swap is on", title="Swap is on"))),
                    ("symptom only", report(cause("w1 is NotReady", id="derived.state"))))

    def test_healthy_inputs(self):
        self.expect([], ("healthy", report(situation="healthy")), ("false alarm", report()), ("wrong", report(cause("Swap is on"))))


class LabCommands(unittest.TestCase):
    def setUp(self):
        if os.geteuid():
            self.assertFalse(os.environ.get("GORDIAN_NO_SKIPS"), "the lab needs root")
            # installer/test lists the lines that begin like Qt Test's skips.
            print("\nSKIP   : tst_accuracy LabCommands: the lab needs root", flush=True)
            self.skipTest("the lab needs root")

    def test_bad_input_is_explained_and_deletes_nothing(self):
        rows = [("down", "--purge", "..", "no node"), ("down", "--purge", "", "no node"), ("snapshot", "save", "cp1 is not running"),
                ("snapshot", "other", "save | restore"), ("fault", "--undo", "no fault"), ("fault", "README.md", "no fault"),
                ("up", "--bare", "needs a name"), ("up", "--workers", "needs a number"), ("up", "--boot", "other", "no node"),
                ("up", "--kubernetes", "1.20", "1.29"), ("up", "--containerd", "3", "takes 1 or 2"), ("up", "--own-kernel", "needs --overlay"),
                ("up", "--keepalived", "needs --control-planes"), ("up", "--connect", "other", "no node"), ("fault", "--set", "a b", "KEY=VALUE"),
                ("layers", "other", "containerd-2"), ("incidents", "other", "no such incident"), ("incidents", "calico-token-expired", "no package")]
        with tempfile.TemporaryDirectory() as state:
            node = pathlib.Path(state, "nodes/cp1")
            node.mkdir(parents=True)
            for command, *arguments, message in rows:
                run = subprocess.run([DIRECTORY.parent / command, *arguments], env=os.environ | {"LAB_NAME": "labtest", "LAB_STATE": state},
                                     capture_output=True, text=True, timeout=30)
                self.assertIn(message, run.stderr)
                self.assertTrue(run.returncode and node.exists())


class Records(unittest.TestCase):
    def test_a_first_attempt_is_never_overwritten(self):
        with tempfile.TemporaryDirectory() as directory:
            path = pathlib.Path(directory, "first.tsv")
            path.write_text("fault\toutcome\n")
            for row in (["a", "wrong"], ["a", "root cause"], ["b", "unknown"]):
                store.record_first_attempt(row, path)
            self.assertEqual([row["outcome"] for row in store.read_table(path)], ["wrong", "unknown"])

    def test_the_readme_has_one_table_and_leaves_the_rest_to_the_benchmark(self):
        readme = (store.HERE.parents[1] / "README.md").read_text()
        self.assertIn("(resources/docs/reference/accuracy.md)", readme)
        self.assertEqual([each[2] for each in tables.BLOCK.finditer(readme)], ["incidents"])

    def test_the_totals_count_every_first_attempt(self):
        attempts = [{"round": name, "gordian": f"1.{minor}.0", "group": "Lab", "outcome": outcome} for minor, (name, outcome) in enumerate([
            ("engine-1", "wrong"), ("network-1", "root cause"), ("network-1", "root cause"), ("network-2", "unknown"), ("network-2", "root cause")])]
        sets = [{"kind": kind, "reboot traps": "10", "reboot blockers": blockers, "upgrade traps": "5", "upgrade blockers": "1"}
                for kind, blockers in (("common", "9"), ("new", "0"))]
        self.assertEqual([line.split(" | ", 1)[1] for line in tables.last_sets(attempts, sets).splitlines()[2:]],
                         ["0 of 1 (0%) |", "1 of 2 (50%) |", "0 of 10 (0%) |", "1 of 5 (20%) |"])
        self.assertIn("| Total | 9 of 20 (45%) | 2 of 10 (20%) |", tables.preflight(sets))
        for part in ("Gordian 1.0.0 to 1.4.0", "workloads | 1 | 0 (0%) |", "overlay | 4 | 3 (75%) |", "| Total | 5 | 3 (60%) |"):
            self.assertIn(part, tables.first_attempts(attempts))

    def test_each_incident_at_first_use_has_one_outcome(self):
        for source in store.read_table(store.FIRST_USE):
            incidents, *outcomes, repaired = (int(source[column]) for column in tables.FIRST_USE_COUNTS)
            self.assertEqual(sum(outcomes), incidents)
            self.assertLessEqual(repaired, incidents)

    def test_every_fault_has_a_usable_ground_truth(self):
        for fault in all_faults():
            with self.subTest(fault.name):
                self.assertIsNone(re.search(fault.header.get("Names", "^$"), "kubelet on w1 exits with an error"))
                self.assertTrue("Names" in fault.header or CAUSE_IDS & set(fault.causes))
                self.assertRegex((DIRECTORY / fault.component / fault.name).read_text(), r"(?ms)^inject\(\).*^undo\(\)")

    def test_a_name_identifies_one_fault(self):
        names = [each.name for each in all_faults()]
        self.assertCountEqual(names, set(names))

    def test_every_fault_is_in_a_component(self):
        self.assertEqual([each.name for each in DIRECTORY.iterdir() if each.is_file() and not each.suffix], ["lib"])

    def test_the_lists_of_the_topologies_name_existing_faults(self):
        for path in DIRECTORY.glob("on-*.txt"):
            self.assertLessEqual(set(re.sub("#.*", "", path.read_text()).split()), set(faults_of(path.stem.removeprefix("on-"))))


class Traps(unittest.TestCase):
    def test_every_trap_is_complete_and_has_its_own_name(self):
        traps = [trap for batch in all_batches() for trap in batch.traps]
        self.assertCountEqual([each.name for each in traps], {each.name for each in traps})
        self.assertEqual({each.change for each in all_batches()}, {"reboot", "upgrade"})
        required = {"why", "node", "inject", "broken"}
        for trap in traps:
            with self.subTest(trap.name):
                self.assertEqual(set(trap) - {"names", "alone", "offline", "known", "targets"}, required)
                self.assertRegex(trap.get("known", f"{NO_DAMAGE}: a reason"), f"^({NOT_PREDICTED}|{NO_DAMAGE}): .")

    def test_no_trap_is_named_by_what_another_of_its_batch_plants(self):
        for batch in all_batches():
            for trap, other in itertools.permutations(batch.traps, 2):
                with self.subTest(trap=trap.name, other=other.name):
                    self.assertFalse([line for line in other["inject"].splitlines() if re.search(trap["names"], line)])

    def test_a_known_miss_excuses_nothing_else(self):
        known = {"known": f"{NOT_PREDICTED}: it gets only a warning"}
        rows = [(known, [], "PASS"), (known, [NOT_PREDICTED], "KNOWN"), (known, [NOT_PREDICTED, NO_DAMAGE], "FAIL"),
                (known, ["could not be planted"], "FAIL"), ({}, [NOT_PREDICTED], "FAIL")]
        self.assertEqual([status_of(trap, problems) for trap, problems, _ in rows], [status for _, _, status in rows])


unittest.main()
