#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Every relative link, image and #anchor in the tracked Markdown files has a target. Uses no network.

cmark-gfm, the parser that GitHub uses, renders the files, so a link inside a code block is not one.
"""
import dataclasses
import html.parser
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import urllib.parse

TOP = pathlib.Path(__file__).resolve().parents[2]
HEADING = re.compile(r"h[1-6]")


@dataclasses.dataclass
class Document(html.parser.HTMLParser):
    links: list = dataclasses.field(default_factory=list)
    anchors: set = dataclasses.field(default_factory=set)
    text: str = ""  # since the last heading began

    def __post_init__(self):
        super().__init__()

    def handle_starttag(self, tag, attrs):
        self.links += [value for name, value in attrs if name in ("href", "src")]
        self.anchors |= {value for name, value in attrs if name in ("id", "name")}
        if HEADING.fullmatch(tag):
            self.text = ""

    def handle_data(self, data):
        self.text += data

    def handle_endtag(self, tag):
        if HEADING.fullmatch(tag):
            # GitHub drops the punctuation, and numbers a repeated heading.
            anchor = base = re.sub(r"[^\w -]", "", self.text.lower()).replace(" ", "-")
            repeats = 0
            while anchor in self.anchors:
                repeats += 1
                anchor = f"{base}-{repeats}"
            self.anchors.add(anchor)


def parse(path):
    document = Document()
    document.feed(subprocess.check_output(["cmark-gfm", "--unsafe", "--extension", "table", path], encoding="utf-8"))
    return document


def broken_links(top, names):
    """`names` are the files that may be linked to, relative to `top`. A file that exists only on this machine is no target."""
    files = [pathlib.PurePath(each) for each in names]
    targets = {*files, *(directory for each in files for directory in each.parents)}
    documents = {each: parse(top / each) for each in files if each.suffix == ".md"}
    for source, document in documents.items():
        for link in document.links:
            url = urllib.parse.urlsplit(link)
            if url.scheme or url.netloc:
                continue
            target = pathlib.PurePath(os.path.normpath(source.parent / urllib.parse.unquote(url.path))) if url.path else source
            if target not in targets:
                yield f"{source}: {link}: no such file"
            elif url.fragment and target in documents and urllib.parse.unquote(url.fragment) not in documents[target].anchors:
                yield f"{source}: {link}: no such heading"


class Links(unittest.TestCase):
    maxDiff = None

    def test_broken_links_are_found(self):
        files = {"b/c.md": "# The `fix` command, again\n# Twice\n# Twice\n[up](../a.md) [own](#twice-1) [directory](.)\n",
                 "a.md": "[good](b/c.md#the-fix-command-again) <https://example.org> `[code](none.md)`\n"
                         '[file](none.md) [heading](b/c.md#twice-2) [own](#twice) ![image](none.png) <img src="none.svg">\n'}
        with tempfile.TemporaryDirectory() as top:
            for name, text in files.items():
                pathlib.Path(top, name).parent.mkdir(exist_ok=True)
                pathlib.Path(top, name).write_text(text)
            self.assertEqual(list(broken_links(pathlib.Path(top), files)), [
                "a.md: none.md: no such file", "a.md: b/c.md#twice-2: no such heading", "a.md: #twice: no such heading",
                "a.md: none.png: no such file", "a.md: none.svg: no such file"])

    def test_the_documents_have_none(self):
        # In a CI container, the clone belongs to another user.
        listing = subprocess.check_output(["git", "-c", f"safe.directory={TOP}", "ls-files", "-z"], cwd=TOP, encoding="utf-8")
        names = [each for each in listing.split("\0") if (TOP / each).is_file()]
        self.assertIn("README.md", names)
        self.assertEqual(list(broken_links(TOP, names)), [])


unittest.main()
