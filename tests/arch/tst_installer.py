#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Which files are linted, and what a machine with old tools is told."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

INSTALLER = pathlib.Path(__file__).resolve().parents[2] / "installer"


class InDirectory(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))


class InRepository(InDirectory):
    def setUp(self):
        super().setUp()
        self.git("init", "--quiet")
        for name in ("old.cpp", "moved.cpp", "deleted.py"):
            self.write(name)
        self.commit()
        self.git("tag", "released")

    def git(self, *arguments):
        identity = ["-c", "user.name=Test", "-c", "user.email=test@example.test", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *identity, *arguments], cwd=self.root, check=True)

    def write(self, name, text=None):
        (self.root / name).write_text(text or "".join(f"{name} {line}\n" for line in range(20)))

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--quiet", "--message=change")


class NewFiles(InRepository):
    def run_lint(self, *files, release="released"):
        return subprocess.run([INSTALLER / "lint-new", "--list", "--release", release, *files], cwd=self.root, capture_output=True, text=True)

    def listed(self):
        run = self.run_lint()
        self.assertEqual(run.returncode, 0, run.stderr)
        return run.stdout.split()

    def test_only_added_files_are_new(self):
        self.write("old.cpp", "rewritten\n")
        self.write("added.h")
        self.write("script", "#!/usr/bin/env python3\n")
        self.write("notes.md")
        self.commit()
        self.write("untracked.py")
        self.assertEqual(self.listed(), ["added.h", "script", "untracked.py"])

    def test_a_moved_file_stays_old_however_it_changes(self):
        for source, target in (("moved.cpp", "first.cpp"), ("first.cpp", "second.cpp")):
            self.git("mv", source, target)
            self.commit()
            self.write(target)
            self.commit()
        self.git("mv", "second.cpp", "uncommitted.cpp")
        self.assertEqual(self.listed(), [])

    def test_a_new_file_does_not_become_old_by_its_name(self):
        self.git("mv", "moved.cpp", "elsewhere.cpp")
        self.git("rm", "--quiet", "deleted.py")
        self.commit()
        self.write("moved.cpp", "other\n")
        self.write("deleted.py", "another\n")
        self.commit()
        self.assertEqual(self.listed(), ["deleted.py", "moved.cpp"])

    def test_a_file_that_would_not_be_checked_is_refused(self):
        self.write("added.py")
        self.assertEqual(self.run_lint(self.root / "added.py").stdout, "added.py\n")
        self.assertEqual([self.run_lint(name).returncode for name in ("addded.py", "old.cpp")], [1, 1])

    def test_a_clone_without_the_release_fails(self):
        run = self.run_lint(release="0123abcd")
        self.assertEqual(run.returncode, 1)
        self.assertIn("git fetch --unshallow", run.stderr)


class PassedSources(InRepository):
    """With a clang-tidy that records its calls, and finds fault with the word BAD."""

    def setUp(self):
        super().setUp()
        for directory in ("app", "build/tidy", "build/lint/bin"):
            (self.root / directory).mkdir(parents=True)
        self.write(".gitignore", "build\n")
        self.write(".clang-tidy", "Checks: a\n")
        self.write("app/new.h", "// one\n")
        self.write("app/new.cpp", '\n#include "new.h"\n')
        self.compile_with("-O1")
        self.linters = self.root / "build/lint/bin"
        self.write("build/lint/bin/clang-tidy-22", '#!/bin/sh\n[ "$1" = --version ] && exec echo 22\necho >>build/calls\n! grep BAD app/*\n')
        (self.linters / "clang-tidy-22").chmod(0o755)

    def compile_with(self, option):
        source = self.root / "app/new.cpp"
        command = {"directory": str(self.root), "file": str(source), "command": f"c++ {option} -o new.o -c {source}"}
        self.write("build/tidy/compile_commands.json", json.dumps([command]))

    def lint(self):
        """The exit code, and whether clang-tidy ran."""
        calls = self.root / "build/calls"
        calls.unlink(missing_ok=True)
        environment = os.environ | {"PATH": f"{self.linters}:{os.environ['PATH']}"}
        command = [INSTALLER / "lint-new", "--release", "released", "--linters", self.linters]
        return subprocess.run(command, cwd=self.root, env=environment, stdout=subprocess.DEVNULL).returncode, calls.exists()

    def test_a_source_is_checked_again_only_if_an_input_has_changed(self):
        for change in (lambda: None, lambda: self.write("app/new.h", "// two\n"), lambda: self.write(".clang-tidy", "Checks: b\n"),
                       lambda: self.compile_with("-O2")):
            change()
            self.assertEqual([self.lint(), self.lint()], [(0, True), (0, False)])

    def test_a_failure_is_not_remembered(self):
        self.assertEqual(self.lint(), (0, True))
        self.write("app/new.h", "// BAD\n")
        self.assertEqual([self.lint(), self.lint()], [(1, True), (1, True)])


class Tools(InDirectory):
    def check(self, **versions):
        """Runs it with programs that print these versions, and without micromamba."""
        for name in ("dirname", "grep", "head", "sort"):
            (self.root / name).symlink_to(shutil.which(name))
        for name, version in versions.items():
            (self.root / name).write_text(f"#!/bin/sh\necho '{version}'\n")
            (self.root / name).chmod(0o755)
        environment = {"PATH": os.fspath(self.root), "HOME": os.fspath(self.root), "CXX": "cxx"}
        return subprocess.run([INSTALLER / "tools", "compiler", "cmake", "python", "node"], env=environment, capture_output=True, text=True)

    def test_current_and_later_tools_pass(self):
        run = self.check(cxx="16", cmake="cmake version 4.10.1", python3="Python 3.15.0", node="v100.0.0")
        self.assertEqual((run.returncode, run.stderr), (0, ""))

    def test_one_message_names_every_old_or_missing_tool(self):
        run = self.check(cxx="clang version 19.1.7", cmake="cmake version 4.4.0", python3="Python 3.9.2")
        self.assertEqual(run.returncode, 1)
        needed = [line.removeprefix("  - ").split(",")[0] for line in run.stderr.splitlines() if line.startswith("  - ")]
        self.assertEqual(needed, ["GCC 16 or Clang 22", "Python 3.15", "Node.js 26"])
        self.assertIn("micromamba", run.stderr)


if __name__ == "__main__":
    unittest.main()
