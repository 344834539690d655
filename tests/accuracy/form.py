# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Checks how a report states its causes, whether or not they are right."""
import pathlib
import re

HEADLINE_LIMIT = 120
OUTSIDE = {line.split("\t")[0] for line in pathlib.Path(__file__).with_name("outside-causes.tsv").read_text().splitlines()[1:]}
COMMON_WORDS = {"missing", "invalid", "not", "running", "present", "yaml", "conf", "toml", "crt", "daemonset", "deployment", "kube-system"}
# Text in single quotes, and the two operands of iptables' --tcp-flags.
LITERAL = re.compile(r"'[^']*'|--tcp-flags(?: (?:(?:SYN|ACK|FIN|RST|URG|PSH),?)+){2}")
# An uppercase word on its own, outside a literal, that is no variable, chain, column or signal.
PLACEHOLDER = re.compile(r"(?<![\w$={,-])(?<!-[AIDCSLPj] )(?<!-o )(?<!<<)(?!(?:EOF|INPUT|FORWARD)\b)[A-Z][A-Z_]{2,}(?![\w=,-]|:\.)")


def is_live(report):
    """The clock is measured at login."""
    return any("clockOffsetMs" in node for node in report["nodes"])


def quotes_node(cause):
    return any(each["lines"] and not each.get("computed") for each in cause["proof"] + cause["supports"])


def names_object(cause):
    """A quoted line, or the file or command that it comes from, has a word of the object or of its value."""
    target = cause.get("object", {})
    words = re.findall(r"\w[\w-]+", " ".join([target.get("name", "").rstrip("/").rpartition("/")[2], target.get("in", "").rpartition("/")[2],
                                              cause.get("actual", "")]).lower())
    quoted = " ".join(" ".join([*each["lines"], each.get("section", ""), each.get("command", "")])
                      for each in cause["proof"] + cause["supports"] if each["lines"] and not each.get("computed")).lower()
    return any(word in quoted for word in words if word not in COMMON_WORDS)


def with_evidence(report):
    """A report has the evidence and the steps of a cause only for its first node."""
    stated = [each for each in report["causes"] if each["confidence"] != "possible"]
    return list({each["id"]: each for each in reversed(stated)}.values()) if is_live(report) else []


def evidence_names_objects(report):
    return [names_object(each) for each in with_evidence(report) if each["confidence"] == "confirmed"]


def offer_of(cause):
    return "fix offered" if "fix" in cause else "editor" if "editor" in cause else "outside" if cause["id"] in OUTSIDE else "manual steps"


def offers(report):
    """What each stated cause of a live case offers, in the order of the report."""
    first_nodes = with_evidence(report)
    return [offer_of(each) for each in report["causes"] if any(each is first for first in first_nodes)]


def foreign_steps(report):
    for cause in with_evidence(report):
        changes = cause.get("fix", {}).get("changes", [])
        steps = " ".join(step["text"] for step in cause["steps"])
        if changes and "{option." not in changes[0].get("value", "") and not cause["fix"]["workaround"] and changes[0]["name"] not in steps:
            yield f"the manual steps of {cause['id']} do not come from its change"


def defects(report):
    stated = [each for each in report["causes"] if each["confidence"] != "possible"]
    yield from (f"{each['id']} has no object" for each in stated if not each.get("object", {}).get("name"))
    yield from foreign_steps(report)
    # The confidence comes before the colon.
    if stated and len(headline := report["headline"].get("why", "").partition(": ")[2]) > HEADLINE_LIMIT:
        yield f"the headline has {len(headline)} characters"
    for cause in with_evidence(report):
        if cause["confidence"] == "confirmed" and not quotes_node(cause):
            yield f"{cause['id']} is confirmed without a line from a node"
        for step in cause["steps"]:
            if gap := PLACEHOLDER.search(LITERAL.sub("", step.get("command", ""))):
                yield f"a command of {cause['id']} has the placeholder {gap[0]}"
