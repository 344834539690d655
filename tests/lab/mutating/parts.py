# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Lists the settings, flags and other lines of a text, with their places in it and the names that `gordianctl change` knows them by."""
import collections
import dataclasses
import json
import re
import tomllib
from collections.abc import Iterator

import yaml

type Span = tuple[int, int]

FLAG = re.compile(r"""(?<![\w-])(--[\w.-]+)(?:=([^\s"']*))?""")
LINE = re.compile(r"^[ \t]*([^\s#;].*?)[ \t]*$\n?", re.M)


@dataclasses.dataclass(frozen=True)
class Part:
    kind: str                # setting, flag or line
    name: str
    key: Span | None = None
    value: Span | None = None
    cut: Span | None = None  # what goes when it is deleted
    told: str | None = None  # what `set` takes to restore it; None if its name and a value do not say enough
    is_addable: bool = True  # whether `set` also knows where it belongs once it is deleted


def format_of(name: str, text: str) -> str:
    if name.endswith(".toml"):
        return "toml"
    if text.startswith("-----BEGIN"):
        return "pem"
    is_tree = name.endswith((".yaml", ".json", ".conflist")) or text.startswith("{") or re.search(r"^apiVersion:", text, re.M)
    return "yaml" if is_tree else "lines"


def parts_of(form: str, text: str, has_flags: bool = True) -> list[Part]:
    """Raises ValueError if the text cannot be parsed. Without `has_flags`, a flag is an item of its list like any other."""
    match form:
        case "yaml":
            try:
                found = list(Tree(text, has_flags).below("", yaml.compose(text, yaml.CSafeLoader)))
            except yaml.YAMLError as error:
                raise ValueError(error) from error
        case "toml":
            tomllib.loads(text)
            found = list(toml_parts(text))
        case "lines":
            found = without_ambiguity(list(line_parts(text)))
        case _:
            found = []
    # Lines that are no setting: headers of sections, braces, and the body of a certificate.
    starts = {text.count("\n", 0, span[0]) for each in found for span in (each.key, each.value) if span}
    return found + [Part("line", f"line {number + 1}", value=line.span(1), cut=line.span()) for line in LINE.finditer(text)
                    if (number := text.count("\n", 0, line.start())) not in starts]


def joined(parent: str, key: str) -> str:
    return f"{parent}.{key}" if parent else key


def flag_part(flag: re.Match[str], cut: Span | None) -> Part:
    return Part("flag", flag[1], flag.span(1), flag.span(2) if flag[2] else None, cut, flag[2] or "true")


class Tree:
    """YAML, and JSON as a subset of it."""

    def __init__(self, text: str, has_flags: bool) -> None:
        self.text = text
        self.has_flags = has_flags

    def below(self, name: str, node: yaml.Node | None) -> Iterator[Part]:
        if isinstance(node, yaml.MappingNode):
            cuts = self.cuts([(key.start_mark.index, self.end(value)) for key, value in node.value])
            for (key, value), cut in zip(node.value, cuts, strict=True):
                is_scalar = isinstance(value, yaml.ScalarNode)
                # An empty setting is the same as none.
                if value.value and not value.tag.endswith(":null"):
                    yield Part("setting", joined(name, key.value), self.inner(key), self.inner(value) if is_scalar else None, cut,
                               value.value if is_scalar else self.as_json(value))
                    yield from self.below(joined(name, key.value), value)
        elif isinstance(node, yaml.SequenceNode):
            yield from self.items(name, node)

    def items(self, name: str, node: yaml.SequenceNode) -> Iterator[Part]:
        cuts = self.cuts([(each.start_mark.index, self.end(each)) for each in node.value])
        plain = [each.value for each in node.value if isinstance(each, yaml.ScalarNode)]
        has_flag = any(each.startswith("--") for each in plain)
        whole = ", ".join(plain) if all(plain) and not has_flag else None if has_flag and self.has_flags else self.as_json(node)
        for index, (item, cut) in enumerate(zip(node.value, cuts, strict=True)):
            if not isinstance(item, yaml.ScalarNode):
                own = {key.value: value.value for key, value in item.value} if isinstance(item, yaml.MappingNode) else {}
                item_name = f"{name}[{own.get('name') or own.get('type') or index}]"
                yield Part("setting", item_name, cut=cut)
                yield from self.below(item_name, item)
            elif self.has_flags and (flag := FLAG.match(self.text, *self.inner(item))):
                yield flag_part(flag, cut)
            elif item.value:
                yield Part("setting", name, None, self.inner(item), cut, whole)

    @staticmethod
    def cuts(members: list[Span]) -> list[Span | None]:
        """Each takes one separator along, so the rest stays valid. An only member goes with its parent."""
        if len(members) < 2:
            return [None] * len(members)
        return [*((members[index][0], members[index + 1][0]) for index in range(len(members) - 1)), (members[-2][1], members[-1][1])]

    def end(self, node: yaml.Node) -> int:
        """The parser ends a block where the next one begins."""
        if isinstance(node, yaml.ScalarNode) or node.flow_style:
            return node.end_mark.index
        return self.end(node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1])

    @staticmethod
    def inner(node: yaml.ScalarNode) -> Span:
        quote = node.style in ("'", '"')
        return node.start_mark.index + quote, node.end_mark.index - quote

    @staticmethod
    def as_json(node: yaml.Node) -> str:
        return json.dumps(yaml.constructor.SafeConstructor().construct_document(node))


def toml_parts(text: str) -> Iterator[Part]:
    table = ""
    for line in LINE.finditer(text):
        if line[1].startswith("["):
            table = re.sub(r"""[]['"]""", "", line[1])
        elif (pair := re.compile(r"""([\w-]+) *= *(['"]?)(.*)\2$""").match(text, *line.span(1))) and pair[3] not in ("", "[]"):
            is_list = not pair[2] and pair[3].startswith("[")
            told = json.dumps(tomllib.loads(pair[0])[pair[1]]) if is_list else pair[3]
            yield Part("setting", joined(table, pair[1]), pair.span(1), pair.span(3), line.span(), told)


def line_parts(text: str) -> Iterator[Part]:
    """A unit, an environment file or a Corefile."""
    section, blocks = "", []
    lines_with_flags = sum(bool(FLAG.search(line[1])) for line in LINE.finditer(text))
    for line in LINE.finditer(text):
        if line[1] == "}":
            if not blocks:
                raise ValueError("a brace closes no block")
            blocks.pop()
        elif line[1].startswith("["):
            section = line[1].strip("[]")
        elif pair := re.compile(r"([^\s=]+)[ =]*(.*?) *(\{?)$").match(text, *line.span(1)):
            flags = list(FLAG.finditer(text, *pair.span(2)))
            yield from (dataclasses.replace(flag_part(each, each.span()), is_addable=lines_with_flags == 1) for each in flags)
            is_plain = bool(pair[2]) and not flags and not re.search("[\"']", pair[2])
            yield Part("setting", joined(section, " ".join([*blocks, pair[1]])), pair.span(1), pair.span(2) if pair[2] and not flags else None,
                       line.span(), pair[2] if is_plain else None)
            if pair[3]:
                blocks.append(pair[1])
    if blocks:
        raise ValueError("a block is not closed")


def without_ambiguity(parts: list[Part]) -> list[Part]:
    """A unit may repeat a key, and its name then stands for all of those lines."""
    counts = collections.Counter(each.name for each in parts)
    return [each if counts[each.name] == 1 else dataclasses.replace(each, told=None) for each in parts]
