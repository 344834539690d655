#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""tst_wording.py GORDIANCTL: how the report words a recorded fault, which the scores do not cover."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

PROGRAM = sys.argv.pop(1)
CORPUS = pathlib.Path(__file__).resolve().parent / "corpus"


def report_of(archive, case):
    with tempfile.TemporaryDirectory() as work:
        subprocess.run(["tar", "-xf", CORPUS / archive, "-C", work, case], check=True)
        return subprocess.run([PROGRAM, "report", f"{work}/{case}", "--markdown", "-", "--lang", "en"], capture_output=True, text=True).stdout


class SandboxImageMissing(unittest.TestCase):
    def test_it_is_not_traced_to_another_image_of_the_same_registry(self):
        report = report_of("engine-6.tar.xz", "045-sandbox-image.gordian")
        self.assertRegex(report, r"Traced to.*sandbox.*/pause:")


class SchedulerCannotStart(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.report = report_of("clean-1.34.tar.xz", "068-any-scheduler-config-version.gordian")

    def test_the_path_is_named_once_and_not_appended_to_the_headline(self):
        naming = [line for line in self.report.partition("Latest kube-scheduler log")[0].splitlines() if "scheduler-config.yaml" in line]
        self.assertEqual([line.partition(":**")[0] for line in naming], ["- **Traced to"])

    def test_the_chain_starts_at_the_scheduler(self):
        self.assertIn("**kube-scheduler on cp1:** Component config file", self.report)
        self.assertNotIn("kubelet on cp1", self.report)

    def test_quotes_in_a_log_line_are_not_escaped(self):
        self.assertIn('no kind "KubeSchedulerConfiguration" is registered', self.report)
        self.assertNotIn('\\"', self.report)


unittest.main()
