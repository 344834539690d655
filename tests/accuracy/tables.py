# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The Markdown tables of the benchmark. `results` is a list of (corpus entry, Score)."""
import collections

from .scoring import HEALTHY_OUTCOMES, OUTCOMES


def counted(title, columns, pairs):
    """A table with one row for each distinct first element of the pairs, counting the second."""
    rows = collections.defaultdict(collections.Counter)
    for row, column in pairs:
        rows[row][column] += 1
    lines = [[title, "Total", *map(str.capitalize, columns)], ["---", *["---:"] * (len(columns) + 1)]]
    for name, counts in sorted(rows.items()):
        best = counts[columns[0]]
        lines.append([name, counts.total(), f"{best} ({best / counts.total():.0%})", *(counts[each] for each in columns[1:])])
    return "".join(f"| {' | '.join(map(str, line))} |\n" for line in lines) if rows else ""


def summary(results):
    return "\n".join(filter(None, [
        counted("Inputs with a fault", OUTCOMES, [(entry["group"], score.outcome) for entry, score in results if entry["truth"]]),
        counted("Healthy inputs", HEALTHY_OUTCOMES, [(entry["group"], score.outcome) for entry, score in results if not entry["truth"]])]))


def by_confidence(results):
    return counted("Stated causes, at any rank", ["root cause", "symptom only", "wrong"],
                   [(f"{entry['group']}: {each.confidence}", each.grade) for entry, score in results for each in score.statements])


def first_attempts(rows):
    return counted("First attempts", OUTCOMES, [(f"{row['round']} ({row['group']})", row["outcome"]) for row in rows])
