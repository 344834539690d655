# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The results of fixes on live nodes, as a Markdown table with one row for each fault and topology."""

HEAD = """# Fixes on live nodes

Written by `tests/lab/fix --scoreboard`. Each row is the last run of a fault. Other fixes have no current result, except the
[network fixes](network-fixes.md). *Healthy* is the lab's own check after the fix, which includes a ConfigMap written before the
fault. *Reported healthy* is Gordian's verdict. *Rolled back* means that the nodes were byte for byte as before the fix.

| Fault | Topology | Kubernetes | Fix | Healthy | Reported healthy | Rolled back |
| --- | --- | --- | --- | --- | --- | --- |
"""


def update(path, lab, trial, columns):
    key = f"| {trial.name()} | {lab.topology} |"
    rows = path.read_text().partition("--- |\n")[2].splitlines(keepends=True) if path.exists() else []
    cells = [lab.version(), *(columns.get(name, "-") for name in ("fix", "healthy", "reported", "rolled back"))]
    path.write_text(HEAD + "".join(sorted([*(row for row in rows if not row.startswith(key)), f"{key} {' | '.join(cells)} |\n"])))
