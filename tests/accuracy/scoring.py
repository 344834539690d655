# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Compares gordianctl's JSON report with the ground truth. The lab and the replay share these rules."""
import dataclasses
import pathlib
import re

from . import form

# From best to worst.
OUTCOMES = ["root cause", "symptom only", "useful command", "unknown", "false all-clear", "wrong"]
HEALTHY_OUTCOMES = ["healthy", "false alarm", "wrong"]
CONFIDENCE = {"confirmed": "confirmed", "likely": "likely"}
# Headlines that tell the user that nothing fails.
ALL_CLEAR = ("healthy", "harmless", "nothing-found", "warnings")
SYMPTOMS = dict(line.split("\t") for line in pathlib.Path(__file__).with_name("symptoms.tsv").read_text().splitlines()[1:])


def rank(outcome):
    """Higher is worse. 0 for the root cause, and for anything that is not the outcome of a fault."""
    return OUTCOMES.index(outcome) if outcome in OUTCOMES else 0


@dataclasses.dataclass
class Truth:
    """One fault. tests/lab/faults/README.md explains the fields."""
    object: str
    nodes: list = ()      # names or addresses; empty: any node
    causes: list = ()
    names: str = ""
    symptoms: list = ()
    asks: list = ()       # regular expressions for a useful next command
    latent: bool = False  # nothing fails yet, so the right answer is an "other issue"

    def is_named_by(self, cause):
        if self.nodes and not cause.nodes & set(self.nodes):
            return False
        return (cause.id in self.causes and not cause.is_generated) or bool(self.names and re.search(self.names, cause.text))

    def has_symptom(self, cause):
        patterns = [SYMPTOMS[name] for name in self.symptoms if name in SYMPTOMS]
        # A known cause may mention a symptom and then blame something for it. Its title is what it claims.
        claim = cause.text if cause.is_generated else cause.text.partition("\n")[0]
        return cause.id in self.symptoms or any(re.search(each, f"{cause.id} {claim}", re.I) for each in patterns)


@dataclasses.dataclass
class Statement:
    """A confirmed or likely cause, without its evidence and advice."""
    id: str
    confidence: str
    text: str
    nodes: set
    grade: str = ""       # "root cause", "symptom only" or "wrong"

    @property
    def is_generated(self):
        """Its ID and title give only a kind, such as "some setting differs"; the claim is in the text."""
        return self.id.startswith(("derived.", "changed."))


@dataclasses.dataclass
class Score:
    outcome: str
    statements: list
    headline: str
    defects: list = ()    # see form.py
    offers: list = ()           # for each stated cause
    names_objects: list = ()    # for each confirmed cause

    def wrong_confirmed(self):
        """How many confirmed causes are wrong, at any rank."""
        return sum(each.grade == "wrong" and each.confidence == "confirmed" for each in self.statements)

    def is_miss(self):
        return self.outcome not in ("root cause", "healthy") or self.wrong_confirmed() > 0

    def stated(self):
        return "; ".join(f"{each.id} ({each.confidence}, {each.grade})" for each in self.statements) or "no cause"


def text_of(cause):
    """What every output says about a cause before its evidence: the sentence, and the object with its values."""
    place = cause.get("object", {})
    values = [place.get("name"), place.get("in"), *map(cause.get, ("actual", "related", "error"))]
    return f"{cause['title']}\n{cause['sentence']}: {' '.join(filter(None, values))}"


def statements_of(report, truths, section="causes"):
    names = {node["id"]: node["name"] for node in report["nodes"]}
    statements = [Statement(each["id"], CONFIDENCE[each["confidence"]], text_of(each),
                            {each["node"], names.get(each["node"])})
                  for each in report[section] if each["confidence"] != "possible"]
    for each in statements:
        if any(truth.is_named_by(each) for truth in truths):
            each.grade = "root cause"
        else:
            each.grade = "symptom only" if any(truth.has_symptom(each) for truth in truths) else "wrong"
    return statements


def outcome_of(truth, leading, report):
    if any(truth.is_named_by(each) for each in leading):
        return "root cause"
    if any(each.grade == "wrong" for each in leading):
        return "wrong"
    if any(each.grade == "symptom only" and truth.has_symptom(each) for each in leading):
        return "symptom only"
    if not leading and report["headline"]["situation"] in ALL_CLEAR:
        return "false all-clear"
    return "useful command" if any(re.search(ask, each["command"]) for ask in truth.asks for each in report["next"][:3]) else "unknown"


def score(report, truths):
    """`truths` is empty for a healthy input. With N faults the first N stated causes count, and the worst outcome is the case's."""
    statements = statements_of(report, truths)
    if any(each.latent for each in truths):
        statements += [each for each in statements_of(report, [each for each in truths if each.latent], "otherIssues") if each.grade == "root cause"]
    if truths:
        outcome = max((outcome_of(truth, statements[:len(truths)], report) for truth in truths), key=rank)
    elif statements:
        outcome = "wrong"
    else:
        outcome = "healthy" if report["headline"]["situation"] in (*ALL_CLEAR, "not-recognized", "inconclusive") else "false alarm"
    return Score(outcome, statements, report["verdict"], list(form.defects(report)), form.offers(report), form.evidence_names_objects(report))
