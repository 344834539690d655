# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the causes of a JSON report with the mutated object."""
import re
from typing import Any

from .generator import Mutation

OBJECT, CONTAINER, OTHER, NONE = "the object", "its container", "something else", "no cause"


def is_source(mutation: Mutation, text: str) -> bool:
    """Causes write an API object in several ways: `Deployment kube-system/coredns`, `kube-system/deployment/coredns`."""
    source = mutation.source
    if source.node:
        return bool(text) and text in (source.name, source.link, mutation.moved_to)

    def words(name: str) -> set[str]:
        return set(re.split(r"[ /:]", name.lower())) - {"kube-system", source.key.lower()}
    return words(text) == words(source.name)


def is_part(mutation: Mutation, name: str) -> bool:
    """By its right or its misspelled name. A cause may leave out the keys above it."""
    names = {mutation.part.name} | ({mutation.inverse.name} if mutation.inverse.container else set())
    return bool(name) and any(each == name or each.endswith((f".{name}", f" {name}")) for each in names)


def grade(mutation: Mutation, name: str, container: str) -> str:
    has_source = is_source(mutation, name) or is_source(mutation, container)
    if not mutation.part or mutation.part.kind == "line":
        return OBJECT if is_source(mutation, name) else CONTAINER if has_source else OTHER
    if is_part(mutation, name) and (has_source or container in ("", *mutation.source.readers)):
        return OBJECT
    return CONTAINER if has_source else OTHER


def stated(report: dict[str, Any]) -> list[dict[str, Any]]:
    return [each for each in report["causes"] if each["confidence"] != "possible"]


def judge(mutation: Mutation, report: dict[str, Any]) -> dict[str, Any]:
    """A stated cause is wrong unless it names the object or its container, so a symptom is wrong too."""
    nodes = {each["id"]: each["name"] for each in report["nodes"]}

    def grade_of(cause: dict[str, Any]) -> str:
        node, place = cause.get("node"), cause.get("object", {})
        if mutation.source.node and node and nodes.get(node, node) != mutation.source.node:
            return OTHER
        return grade(mutation, place.get("name", ""), place.get("in", ""))

    def is_mutation(change: dict[str, Any]) -> bool:
        """A change has only a label, with the names in it."""
        source = mutation.source
        names = [mutation.part.name, mutation.inverse.name] if mutation.part and mutation.part.kind != "line" else [source.name, source.link]
        return any(each and each in change["label"] for each in names)

    causes = [(each, grade_of(each)) for each in stated(report)]
    wrong = [each["confidence"] for each, result in causes if result == OTHER]
    return {"first": causes[0][1] if causes else NONE, "wrong": len(wrong), "wrong_confirmed": wrong.count("confirmed"),
            "in_changes": any(map(is_mutation, report.get("changes", {}).get("items", []))),
            "causes": [{key: each.get(key) for key in ("id", "confidence", "object")} for each, _ in causes]}
