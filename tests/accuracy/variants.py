# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Other forms in which the same post could have been pasted. Each function takes and returns the texts of a post."""
import json
import re
import textwrap

KLOG = re.compile(r'^(?P<prefix>.*?)(?P<level>[IWEF])\d{4} [\d:.]+ +\d+ (?P<caller>\S+)\] (?P<message>.*)')
LOGFMT = re.compile(r'^(?P<prefix>.*?)(?:time="[^"]*" )?level=(?P<level>\w+) msg=(?P<message>".*)')
QUOTED = r'"(?:[^"\\]|\\.)*"'
LEVELS = {"I": "info", "W": "warning", "E": "error", "F": "fatal"}
# A sentence that a person wrote, as opposed to a message: it starts a text, and has no marks of a log, a table or a command.
PROSE = re.compile(r'[^\n="{}\[\]$#|]{20,}[.?!]')


def each_line(change):
    return lambda texts: ["\n".join(map(change, text.split("\n"))) for text in texts]


def wrapped(line):
    """Tables scroll instead."""
    return line if "   " in line.strip()[32:] else "\n".join(textwrap.wrap(line, 80, break_long_words=False, break_on_hyphens=False)) or line


def as_json(line):
    """As with --logging-format=json, or logrus's JSON formatter."""
    if not (record := KLOG.match(line) or LOGFMT.match(line)):
        return line
    fields = {"level": LEVELS.get(record["level"], record["level"]), "msg": record["message"]}
    if structured := re.fullmatch(rf'({QUOTED})((?: [\w.-]+=(?:{QUOTED}|\S+))*)', record["message"]):
        pairs = [("msg", structured[1]), *re.findall(rf' ([\w.-]+)=({QUOTED}|\S+)', structured[2])]
        fields |= {key: re.sub(r"\\(.)", r"\1", value[1:-1]) if value.startswith('"') else value for key, value in pairs}
    elif record["message"].startswith('"'):
        return line
    if record.re is KLOG:
        fields = {"caller": record["caller"], **fields}
    return record["prefix"] + json.dumps(dict(sorted(fields.items())), separators=(",", ":"), ensure_ascii=False)


def with_extra_link(line):
    """One more caller has wrapped the error, after the first operation that failed."""
    return re.sub(r'(?i)\b((?:failed|unable) to [a-z][\w ]{3,60}: )(?=[a-z])', r"\1could not complete the step: ", line, count=1)


def without_prose(texts):
    return [text for text in texts if not PROSE.fullmatch(text) or ": " in text] or texts


VARIANTS = {"wrapped": each_line(wrapped), "quoted": each_line(lambda line: f"> {line}"), "json": each_line(as_json),
            "extra-link": each_line(with_extra_link), "no-prose": without_prose}


def variants_of(post):
    """The entries of the corpus for those variants that differ from the post."""
    changed = {name: change(post["texts"]) for name, change in VARIANTS.items()}
    return [post | {"name": f"variants/{post['name'].split('/')[1]}.{name}", "group": "Generated variants of posts", "texts": texts}
            for name, texts in changed.items() if texts != post["texts"]]
