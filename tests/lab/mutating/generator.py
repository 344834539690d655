# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Draws mutations by seed, each with the change that undoes it. Needs no lab."""
import dataclasses
import pathlib
import random
import re
from collections.abc import Callable, Iterator

from .parts import Part, Span, parts_of
from .sources import Source

# How often the whole file or object is drawn, and not a part of it. All lines of a certificate are alike.
WHOLE, WHOLE_PEM = 0.25, 0.8
# The sequence ends when this many draws in a row repeat earlier ones.
REPEATS = 200
IDENTITY = re.compile(r"apiVersion|kind|metadata|data")


@dataclasses.dataclass(frozen=True)
class Change:
    """The options of `gordianctl change`."""
    kind: str
    name: str
    container: str = ""
    operation: str = "set"
    value: str | None = None  # None: the source's whole text, from a file
    old: str | None = None

    def arguments(self, node: str, original: pathlib.Path) -> list[str]:
        # With "=", since a value may begin with dashes.
        options = {"object": f"{self.kind}:{self.name}", "on": node or None, "in": self.container or None, "do": self.operation,
                   "old": self.old, "to": self.value, "to-file": original if self.value is None else None}
        return [f"--{option}={value}" for option, value in options.items() if value is not None]


@dataclasses.dataclass(frozen=True)
class Mutation:
    source: Source
    mutator: str
    text: str | None  # None: the source is gone
    inverse: Change
    part: Part | None = None
    moved_to: str = ""
    detail: str = ""

    def __str__(self) -> str:
        what = f"{self.part.name} in " if self.part else ""
        return f"{self.source.node or 'API'}: {self.mutator}: {what}{self.source.name}{f' ({self.detail})' if self.detail else ''}"


def misspelled(word: str, chance: random.Random) -> str:
    """One letter is dropped, doubled, or swapped with the next."""
    at = chance.choice([each.start() for each in re.finditer("[A-Za-z]{2}", word)])
    slips = [word[:at] + word[at + 1:], word[:at] + word[at] + word[at:], word[:at] + word[at + 1] + word[at] + word[at + 2:]]
    return chance.choice([each for each in slips if each != word])


def wrong_path(path: str, chance: random.Random) -> str:
    known = pathlib.PurePosixPath(path)
    paths = [known.with_stem(f"{known.stem}-old"), known.parent / "conf" / known.name, known.parent.parent / known.name, f"/opt{path}"]
    return chance.choice([str(each) for each in paths if str(each) != path])


def wrong_port(port: str, chance: random.Random) -> str:
    return str(int(port) + chance.choice((1, 10, 100, 1000)))


def wrong_address(address: str, chance: random.Random) -> str:
    """Another one of the same network, which no node has; or for a range, the one beside it."""
    first, second, third, last = address.split(".")
    if "/" in last:
        return f"{first}.{(int(second) + chance.randint(1, 9)) % 256}.{third}.{last}"
    return f"{first}.{second}.{third}.{chance.choice([each for each in range(200, 250) if each != int(last)])}"


def wrong_name(name: str, chance: random.Random) -> str:
    return chance.choice((f"{name}-old", f"{name}2", f"prod-{name}"))


# What each one applies to in a value, and what it makes of that.
VALUE_MUTATORS: dict[str, tuple[str, Callable[[str, random.Random], str]]] = {
    "misspell value": (r"^.*[A-Za-z]{2}.*$", misspelled),
    "wrong path": (r"(?:(?<![^\s='\"])|(?<=unix://)|(?<=^-))(?:/[\w.-]+)+", wrong_path),
    "wrong port": (r"(?<=:)\d{2,5}\b(?![.-])", wrong_port),
    "wrong address": (r"\b\d+\.\d+\.\d+\.\d+(?:/\d+)?", wrong_address),
    "wrong name": (r"^(?!true$|false$)[A-Za-z][\w.:@/-]{1,80}$(?<!\d)", wrong_name),
}


def places(mutator: str, part: Part, text: str) -> list[Span]:
    """Where in the text the mutator can act on the part."""
    if mutator == "delete":
        return [part.cut] if part.cut else []
    if mutator == "misspell key":
        return [part.key] if part.key and re.search("[A-Za-z]{2}", text[slice(*part.key)]) else []
    if not part.value or (part.kind == "line" and mutator != "misspell value"):
        return []
    start, value = part.value[0], text[slice(*part.value)]
    pattern = r"^[1-9]\d+$" if mutator == "wrong port" and part.name.lower().endswith("port") else VALUE_MUTATORS[mutator][0]
    return [] if mutator == "wrong name" and "://" in value else [(start + each.start(), start + each.end()) for each in re.finditer(pattern, value)]


def candidates(source: Source) -> dict[str, list[tuple[Part, Span]]]:
    """By mutator. The API server refuses an unknown field, and an object with another name is another object."""
    parts = parts_of(source.form, source.text, not source.is_object)
    mutators = [*VALUE_MUTATORS, "delete", "misspell key"]
    if source.is_object:
        parts = [each for each in parts if each.kind != "line" and not IDENTITY.match(each.name)]
        mutators.remove("misspell key")
    found = {mutator: [(part, span) for part in parts for span in places(mutator, part, source.text)] for mutator in mutators}
    return {mutator: each for mutator, each in found.items() if each}


def whole(source: Source) -> Change:
    return Change("apiObject" if source.is_object else "file", source.name)


def common_lines(one: list[str], other: list[str]) -> int:
    return next((index for index, pair in enumerate(zip(one, other, strict=False)) if pair[0] != pair[1]), min(len(one), len(other)))


def replacement(source: Source, text: str) -> Change:
    """The changed lines, with as many around them as it takes to occur only once."""
    before, after = source.text.splitlines(keepends=True), text.splitlines(keepends=True)
    head = common_lines(before, after)
    tail = common_lines(before[head:][::-1], after[head:][::-1])
    while not (old := "".join(after[head:len(after) - tail])).strip() or text.find(old) != text.rfind(old):
        if not head and not tail:
            return whole(source)
        head, tail = max(0, head - 1), max(0, tail - 1)
    return Change("file", source.name, "", "replace", "".join(before[head:len(before) - tail]), old)


def by_name(source: Source, mutator: str, part: Part, text: str) -> Change | None:
    """The change of one setting, under the name that it has in the mutated text. None if no such change restores it."""
    try:
        now = parts_of(source.form, text, not source.is_object)
    except ValueError:
        return None
    if part.kind == "line":
        return None
    kind = "apiField" if source.is_object else part.kind
    if mutator == "misspell key":
        renamed = next((each for each in now if each.key and each.key[0] == part.key[0] and each.kind == part.kind), None)
        # With a repeated key, the right name is taken.
        is_free = renamed and all(each.name != part.name for each in now)
        return Change(kind, renamed.name, source.name, "rename", source.text[slice(*part.key)]) if is_free else None
    if part.told is None:
        return None
    if mutator == "delete":
        # An item that has lost its name goes by another one.
        earlier = {each.name for each in parts_of(source.form, source.text, not source.is_object)}
        is_in_place = part.is_addable and all(each.name in earlier for each in now if each.kind != "line")
        return Change(kind, part.name, source.name, "set", part.told) if is_in_place else None
    changed = next((each for each in now if each.value and each.value[0] == part.value[0] and each.kind == part.kind), None)
    return changed and Change(kind, changed.name, source.name, "set", part.told)


def shortened(text: str) -> str:
    return text if len(text) < 70 else f"{text[:20]}…"


def mutate_part(source: Source, mutator: str, part: Part, span: Span, chance: random.Random) -> Mutation:
    old = source.text[slice(*span)]
    new = "" if mutator == "delete" else (misspelled if mutator == "misspell key" else VALUE_MUTATORS[mutator][1])(old, chance)
    text = source.text[:span[0]] + new + source.text[span[1]:]
    inverse = by_name(source, mutator, part, text) or (whole(source) if source.is_object else replacement(source, text))
    detail = f"{shortened(old)} -> {shortened(new)}" if new else "" if part.key or not part.value else shortened(source.text[slice(*part.value)])
    return Mutation(source, mutator, text, inverse, part, detail=detail)


def whole_mutators(source: Source) -> list[str]:
    return ["delete"] if source.is_object else ["delete", "truncate"] if source.key else ["delete", "truncate", "move"]


def mutate_whole(source: Source, mutator: str, chance: random.Random) -> Mutation:
    if mutator == "truncate":
        share = chance.choice((0, 20, 40, 60, 80))
        return Mutation(source, mutator, source.text[:len(source.text) * share // 100], whole(source), detail=f"to {share}%")
    if mutator == "move":
        path = pathlib.PurePosixPath(source.name)
        target = chance.choice((f"{path}.bak", f"/root/{path.name}", str(path.parent.parent / f"{path.name}.off")))
        return Mutation(source, mutator, None, Change("file", source.name, "", "move", target), moved_to=target, detail=f"to {target}")
    return Mutation(source, mutator, None, whole(source))


def draw(sources: list[Source], chance: random.Random) -> Mutation:
    """The area, the source, the mutator and only then the part: otherwise long files and misspellings would be most of the draws."""
    area = chance.choice(sorted({each.area for each in sources}))
    source = chance.choice([each for each in sources if each.area == area])
    if chance.random() < (WHOLE_PEM if source.form == "pem" else WHOLE) or not (found := candidates(source)):
        return mutate_whole(source, chance.choice(whole_mutators(source)), chance)
    mutator = chance.choice(list(found))
    return mutate_part(source, mutator, *chance.choice(found[mutator]), chance)


def mutations(sources: list[Source], seed: int) -> Iterator[Mutation]:
    """Without repeats. Each draw has a generator of its own, so a key of another length in another lab does not shift those after it."""
    seen, repeats, attempt = set(), 0, 0
    while repeats < REPEATS:
        attempt += 1
        mutation = draw(sources, random.Random(f"{seed}/{attempt}"))
        part = mutation.part and ("a line" if mutation.source.form == "pem" else mutation.part.name)
        identity = (mutation.source.node, mutation.source.name, mutation.mutator, part)
        repeats = repeats + 1 if identity in seen else 0
        if not repeats:
            seen.add(identity)
            yield mutation
