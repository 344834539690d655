# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The Markdown tables of the benchmark. `results` is a list of (corpus entry, Score)."""
import collections
import re

from . import store
from .scoring import HEALTHY_OUTCOMES, OUTCOMES

BLOCK = re.compile(r"(<!-- accuracy: (\S+) -->\n).*?(<!-- end -->)", re.S)
CHANGES = ("reboot", "upgrade")
FIRST_USE_COUNTS = ("incidents", "confirmed", "likely", "some of the causes", "symptom only", "unknown", "wrong", "repaired")


def table(heads, rows, alignment="---:"):
    lines = [heads, ["---", *[alignment] * (len(heads) - 1)], *rows]
    return "".join(f"| {' | '.join(map(str, line))} |\n" for line in lines) if rows else ""


def share(good, total):
    return f"{good} of {total} ({good / total:.0%})"


def counted(title, columns, pairs):
    """A table with one row for each distinct first element of the pairs, counting the second."""
    rows = collections.defaultdict(collections.Counter)
    for row, column in pairs:
        rows[row][column] += 1
    lines = []
    for name, counts in sorted(rows.items()):
        best = counts[columns[0]]
        lines.append([name, counts.total(), f"{best} ({best / counts.total():.0%})", *(counts[each] for each in columns[1:])])
    return table([title, "Total", *map(str.capitalize, columns)], lines)


def summary(results):
    return "\n".join(filter(None, [
        counted("Inputs with a fault", OUTCOMES, [(entry["group"], score.outcome) for entry, score in results if entry["truth"]]),
        counted("Healthy inputs", HEALTHY_OUTCOMES, [(entry["group"], score.outcome) for entry, score in results if not entry["truth"]])]))


def by_confidence(results):
    return counted("Stated causes, at any rank", ["root cause", "symptom only", "wrong"],
                   [(f"{entry['group']}: {each.confidence}", each.grade) for entry, score in results for each in score.statements])


def offers(results):
    fixes = [(f"Live, {'with' if entry['hasApiLists'] else 'without'} the API lists", each) for entry, score in results for each in score.offers]
    quotes = [("Live, confirmed", "names the object" if each else "does not") for _, score in results for each in score.names_objects]
    return "\n".join([counted("Stated causes", ["fix offered", "editor", "outside", "manual steps"], fixes),
                      counted("Evidence of causes", ["names the object", "does not"], quotes)])


def is_network(attempt):
    return attempt["round"].startswith("network")


def area_of(attempt):
    if not is_network(attempt):
        return "Control plane, nodes and workloads"
    return "Pod network, Calico" if "Calico" in attempt["group"] else "Pod network, static overlay"


def first_use_totals(sources: list[dict[str, str]]) -> dict[str, int]:
    return {column: sum(int(each[column]) for each in sources) for column in FIRST_USE_COUNTS}


def first_use(sources: list[dict[str, str]]) -> str:
    rows = [[each["source"], *(each[column] for column in FIRST_USE_COUNTS)] for each in sources]
    return table(["Source", *map(str.capitalize, FIRST_USE_COUNTS)], [*rows, ["Total", *first_use_totals(sources).values()]])


def first_attempts(attempts):
    title = f"Faults, with Gordian {attempts[0]['gordian']} to {attempts[-1]['gordian']}"
    return counted(title, OUTCOMES, [(area, each["outcome"]) for each in attempts for area in (area_of(each), "Total")])


def found(attempts):
    return share(sum(each["outcome"] == "root cause" for each in attempts), len(attempts))


def blocked(sets, change):
    return share(*(sum(int(each[f"{change} {column}"]) for each in sets) for column in ("blockers", "traps")))


def preflight(sets):
    groups = {"New problems": [each for each in sets if each["kind"] == "new"],
              "Common causes of outages": [each for each in sets if each["kind"] == "common"], "Total": sets}
    return table(["Blocked in advance", *map(str.capitalize, CHANGES)],
                 [[name, *(blocked(group, change) for change in CHANGES)] for name, group in groups.items()])


def last_sets(attempts, sets):
    """The totals hide that later sets are harder. Both files are in the order of their runs."""
    rows = []
    for title, wanted in (("control plane, node or workload", False), ("pod network", True)):
        part = [each for each in attempts if is_network(each) == wanted]
        rows.append([f"Named the root cause of a {title} fault", found([each for each in part if each["round"] == part[-1]["round"]])])
    rows += [[f"Blocked an unsafe {change}", blocked(sets[-1:], change)] for change in CHANGES]
    return table(["In the last set of each kind, Gordian", "Result"], rows)


def recorded_blocks():
    """The tables that need no replay, by the name of their block."""
    attempts, sets = store.read_table(store.FIRST_ATTEMPTS), store.read_table(store.PREFLIGHT_FIRST_ATTEMPTS)
    return {"first-use": first_use(store.read_table(store.FIRST_USE)), "first-attempts": first_attempts(attempts),
            "preflight": preflight(sets), "last-sets": last_sets(attempts, sets)}


def regenerated(document, blocks):
    """The document's text with these tables between its markers. Raises ValueError if it has none."""
    text, count = BLOCK.subn(lambda match: f"{match[1]}{blocks[match[2]]}{match[3]}", document.read_text())
    if not count:
        raise ValueError(f"{document} has no '<!-- accuracy: NAME -->' block")
    return text
