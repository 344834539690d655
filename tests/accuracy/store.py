# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The files of the benchmark: the corpus, the known misses and the first attempts."""
import contextlib
import csv
import dataclasses
import json
import pathlib
import shutil
import sqlite3
import subprocess
import zlib

from .variants import variants_of

HERE = pathlib.Path(__file__).resolve().parent
CORPUS = HERE / "corpus"
KNOWN_MISSES = HERE / "known-misses.tsv"
FIRST_ATTEMPTS = HERE / "first-attempts.tsv"
FIRST_USE = HERE / "first-use.tsv"
PREFLIGHT_FIRST_ATTEMPTS = HERE / "preflight-first-attempts.tsv"


def read_table(path):
    with path.open() as file:
        return list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))


def record_first_attempt(row, path=FIRST_ATTEMPTS):
    """Appends the row, whose first cell names the fault, unless that fault has one. Nothing else writes this file."""
    if all(each["fault"] != row[0] for each in read_table(path)):
        with path.open("a") as file:
            file.write("\t".join(row) + "\n")


def expand_case(path):
    """Stores a case's outputs uncompressed, so that xz finds what the cases of a set have in common."""
    with contextlib.closing(sqlite3.connect(path, isolation_level=None)) as case:
        case.create_function("stored", 1, lambda blob: blob and zlib.compress(zlib.decompress(blob), 0))
        case.executescript("UPDATE artifact SET output = stored(output), errors = stored(errors); PRAGMA page_size = 65536; VACUUM")


def has_api_lists(path):
    """Gordian looks up workloads and pods in them. A case lacks them if the API was down, or if it is older than they are."""
    if path.suffix != ".gordian":
        return False
    with contextlib.closing(sqlite3.connect(path)) as case:
        runs = [json.loads(text) for (text,) in case.execute("SELECT json FROM artifact WHERE probe = 'workloads.api-objects'")]
    return any(run["state"] == "collected" and run.get("exitCode", 0) == 0 for run in runs)


def save_input(directory, name, group, source, truths, **notes):
    """Copies a case file or a bundle directory to `directory`, next to NAME.json with its ground truth."""
    directory.mkdir(parents=True, exist_ok=True)
    target = directory / (name + source.suffix)
    (shutil.copytree if source.is_dir() else shutil.copyfile)(source, target)
    entry = {"name": name, "group": group, "file": target.name, "truth": [dataclasses.asdict(each) for each in truths], **notes}
    (directory / f"{name}.json").write_text(json.dumps(entry))


def add_set(directory, corpus=CORPUS):
    """Packs what save_input() wrote as a set named after the directory. Raises ValueError if it is empty or exists."""
    index = corpus / f"{directory.name}.jsonl"
    entries = [json.loads(path.read_text()) for path in sorted(directory.glob("*.json"))]
    if index.exists():
        raise ValueError(f"{index} exists, and sets are never replaced: rename the directory")
    if not entries:
        raise ValueError(f"{directory} holds no saved cases: create them with tests/lab/run --save")
    for case in directory.glob("*.gordian"):
        expand_case(case)
    subprocess.run(["tar", "-I", "xz --lzma2=preset=4,dict=64M", "-cf", corpus / f"{directory.name}.tar.xz", "-C", directory,
                    *(each["file"] for each in entries)], check=True)
    index.write_text("".join(json.dumps(each) + "\n" for each in entries))


def entries():
    """Every input of the corpus, named SET/NAME."""
    found = [entry | {"name": f"{index.stem}/{entry['name']}"}
             for index in sorted(CORPUS.glob("*.jsonl")) for entry in map(json.loads, index.read_text().splitlines())]
    found += [each for post in found if post["name"].startswith("posts/") for each in variants_of(post)]
    for post in json.loads((HERE.parent / "data/cases/cases.json").read_text())["cases"]:
        found.append({"name": f"development-posts/{post['id']}", "group": "Posts that the rules were written from",
                      "texts": post["texts"], "truth": [{"object": post["cause"], "causes": [post["cause"]]}]})
    return found


def unpack(entry, work):
    """The entry's files below `work`. The first entry of a set unpacks the whole set. Not thread-safe."""
    directory = work / entry["name"].split("/")[0]
    if "texts" in entry:
        (work / entry["name"]).mkdir(parents=True)
        files = [work / entry["name"] / f"{number:02}.txt" for number in range(len(entry["texts"]))]
        for file, text in zip(files, entry["texts"]):
            file.write_text(text + "\n")
        return files
    if not directory.exists():
        directory.mkdir(parents=True)
        subprocess.run(["tar", "-xf", CORPUS / f"{directory.name}.tar.xz", "-C", directory], check=True)
    return [directory / entry["file"]]
