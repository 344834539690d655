# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The result of a trial, its comparison with the baseline, and the table in the documentation."""
import dataclasses
import pathlib
import statistics

from accuracy import store, tables
from accuracy.scoring import rank

from .incident import OUTSIDE, Incident

BASELINE = store.HERE / "incidents.tsv"
TOP = pathlib.Path(__file__).resolve().parents[3]
README = TOP / "README.md"
DOCUMENT = TOP / "resources/docs/reference/incidents.md"
TESTED_FIXES = TOP / "plugins/tested-fixes.txt"
YES, NO, NOT_APPLICABLE = "yes", "no", "-"
ROOT_CAUSE = "root cause"
GOALS = ("cause", "wrong_confirmed", "healthy", "agrees", "reboot", "rollback")


@dataclasses.dataclass
class Result:
    """One row of a results file. Every field is text."""
    incident: str
    seed: str
    variation: str
    cause: str = NOT_APPLICABLE            # an outcome of accuracy/scoring.py
    wrong_confirmed: str = "0"             # how many confirmed causes are wrong
    offer: str = NOT_APPLICABLE            # the fix or recovery that was offered first, or NO
    healthy: str = NOT_APPLICABLE
    agrees: str = NOT_APPLICABLE           # whether Gordian's last verdict matches `healthy`
    reboot: str = NOT_APPLICABLE
    rollback: str = NOT_APPLICABLE         # also "irreversible", if the preview says so
    seconds: str = NOT_APPLICABLE          # from the start of the diagnosis to a healthy cluster
    version: str = NOT_APPLICABLE
    date: str = NOT_APPLICABLE
    detail: str = NOT_APPLICABLE           # the last thing that went wrong, or the verdict
    revisions: str = NOT_APPLICABLE        # of the fixes in the offer, separated by spaces
    workaround: str = NOT_APPLICABLE       # whether Gordian labels the offer as one

    def is_repaired(self):
        return self.healthy == YES and self.workaround != YES

    def meets(self, goal):
        return getattr(self, goal) in (YES, ROOT_CAUSE, "0")

    def misses(self, kind):
        """The goals that apply to this kind of incident and were missed."""
        excused = ("healthy",) if kind.fixable == OUTSIDE else ()
        return [goal for goal in GOALS if not self.meets(goal) and getattr(self, goal) not in (NOT_APPLICABLE, "irreversible") and goal not in excused]


FIELDS = [field.name for field in dataclasses.fields(Result)]


def read(path):
    """The results by incident. The last row of an incident counts."""
    return {row["incident"]: Result(**row) for row in store.read_table(path)} if path.exists() else {}


def write(path, results):
    """Replaces the file in one step, so that an interruption leaves a usable one."""
    rows = [FIELDS, *([" ".join(cell.split()) for cell in dataclasses.astuple(each)] for each in results)]
    new = path.with_suffix(".new")
    new.write_text("".join("\t".join(row) + "\n" for row in rows))
    new.replace(path)


def tested_fixes(results):
    """The text of plugins/tested-fixes.txt, with the revisions that these results vouch for. A newer one replaces that of the same fix."""
    heading, *known = TESTED_FIXES.read_text().splitlines()
    passed = [revision for each in results if each.healthy == YES and NO not in (each.reboot, each.rollback) for revision in each.revisions.split()]
    by_fix = {revision.partition("@")[0]: revision for revision in known + passed if revision != NOT_APPLICABLE}
    return "\n".join([heading, *sorted(by_fix.values()), ""])


def is_worse(result, before):
    has_lost_fix = before.meets("cause") and before.offer != NO and result.offer == NO
    # A recovery that works is better than a fix that did not, although only the fix could be rolled back.
    is_first_success = result.meets("healthy") and not before.meets("healthy") and result.rollback == "irreversible"
    goals = [goal for goal in GOALS if goal != "rollback" or not is_first_success]
    if result.offer != NO and result.healthy == NOT_APPLICABLE:  # a quick trial has not followed the offer
        goals = [goal for goal in goals if getattr(result, goal) != NOT_APPLICABLE]
    has_lost_repair = before.is_repaired() and result.workaround == YES
    return (rank(result.cause) > rank(before.cause) or int(result.wrong_confirmed) > int(before.wrong_confirmed) or has_lost_fix or has_lost_repair
            or any(before.meets(goal) and not result.meets(goal) for goal in goals))


def status_of(result, kind, baseline):
    """FAIL if anything is worse than the baseline has it for the same variation. Else PASS, KNOWN, or NEW without such a baseline."""
    before = baseline.get(result.incident)
    is_comparable = before and before.variation == result.variation
    if is_comparable and is_worse(result, before):
        return "FAIL"
    return "PASS" if not result.misses(kind) else "KNOWN" if is_comparable else "NEW"


def share(results, condition):
    count = sum(map(condition, results))
    return f"{count} of {len(results)}" if results else NOT_APPLICABLE


def fixable_results(kinds: list[type[Incident]], results: dict[str, Result], tiers: tuple[int, ...]) -> list[Result]:
    return [results[kind.name] for kind in kinds if kind.tier in tiers and kind.name in results and kind.fixable != OUTSIDE]


def figures(kinds, results, tiers):
    chosen = [kind for kind in kinds if kind.tier in tiers]
    run = [results[kind.name] for kind in chosen if kind.name in results]
    fixable = fixable_results(kinds, results, tiers)
    fixed = [each for each in fixable if each.meets("healthy")]
    return {"Incidents run": f"{len(run)} of {len(chosen)}",
            "Root cause named": share(run, lambda each: each.meets("cause")),
            "A wrong cause confirmed": share(run, lambda each: not each.meets("wrong_confirmed")),
            "Fix offered": share(fixable, lambda each: each.offer != NO),
            "**Repaired**": share(fixable, Result.is_repaired),
            "Working again through a workaround": share(fixable, lambda each: each.meets("healthy") and not each.is_repaired()),
            "Gordian agrees with the health check": share(run, lambda each: each.meets("agrees")),
            "Still healthy after a reboot": share(fixed, lambda each: each.meets("reboot")),
            "Rollback exact": share([each for each in run if each.rollback in (YES, NO)], lambda each: each.meets("rollback")),
            "Median seconds to healthy": f"{statistics.median(int(each.seconds) for each in fixed):.0f}" if fixed else NOT_APPLICABLE}


def totals(kinds, results):
    """A Markdown table with one column for each tier."""
    columns = [figures(kinds, results, tiers) for tiers in ((1,), (2,), (1, 2), (3,))]
    return table(["", "Tier 1", "Tier 2", "Both", "Tier 3"], [[name, *(each[name] for each in columns)] for name in columns[0]])


def readme(kinds, results):
    """The text of the README, with the result at first use and the totals of the first two tiers."""
    sources = store.read_table(store.FIRST_USE)
    new, known = tables.first_use_totals(sources), figures(kinds, results, (1, 2))
    fixable = fixable_results(kinds, results, (1, 2))
    healthy, repairs = sum(each.meets("healthy") for each in fixable), sum(map(Result.is_repaired, fixable))
    rows = [["**New incidents, at first use**", ", ".join(sorted({each["gordian"] for each in sources})),
             f"{new['confirmed'] + new['likely']} of {new['incidents']}", f"**{new['repaired']} of {new['incidents']}**"],
            ["Incidents that the fixes were written for, with a baseline", ", ".join(sorted({each.version for each in results.values()})),
             known["Root cause named"], f"{healthy} of {len(fixable)}: {repairs} repairs and {healthy - repairs} workarounds"]]
    return tables.regenerated(README, {"incidents": table(["On live kubeadm 1.34 clusters", "Version", "Root cause named", "Made healthy"], rows)})


def table(heads, rows):
    return tables.table(heads, rows, alignment="---")


def title(kind):
    return f"[{kind.name}]({kind.source})"


def row(kind, result):
    cause = result.cause + ("" if result.meets("wrong_confirmed") else "; a wrong cause confirmed")
    offer = f"none ({OUTSIDE})" if kind.fixable == OUTSIDE and result.offer == NO else result.offer
    offer += " (a workaround)" if result.workaround == YES else ""
    return [title(kind), result.variation, cause, offer, result.healthy, result.agrees, result.reboot, result.rollback, result.seconds]


def document(kinds, results):
    head = ["Incident", "Variation", "Cause", "First fix offered", "Healthy", "Gordian agrees", "After a reboot", "Rollback exact", "Seconds"]
    run = [kind for kind in kinds if kind.name in results]
    measured = sorted({f"{each.version} with seed {each.seed}" for each in results.values()})
    sections = {f"tier{tier}": table(head, [row(kind, results[kind.name]) for kind in run if kind.tier == tier]) for tier in (1, 2)}
    return pathlib.Path(__file__).with_name("incidents.md.in").read_text().format(
        measured=" and ".join(measured), totals=totals(kinds, results), **sections,
        healthy=table(["Cluster", "Reported healthy"], [[kind.__doc__, results[kind.name].agrees] for kind in run if not kind.tier]),
        not_run=table(["Incident", "Tier", "Reason"], [[title(kind), str(kind.tier), kind.cannot_run or "It has no result yet."]
                                                       for kind in kinds if kind.tier in (1, 2) and kind not in run]))
