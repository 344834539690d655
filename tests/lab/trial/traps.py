# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the traps in tests/lab/traps, and groups them into batches. tests/lab/README.md explains the keys."""
import configparser
import dataclasses
import pathlib

DIRECTORY = pathlib.Path(__file__).resolve().parent.parent / "traps"
NOT_PREDICTED, NO_DAMAGE = "not predicted", "no damage"


@dataclasses.dataclass
class Batch:
    """Traps that are planted in this order before one reboot or upgrade."""
    name: str
    change: str           # "reboot" or "upgrade"
    component: str
    traps: list           # sections of the component's file

    def selectors(self):
        """The arguments that select it. A trap selects its whole batch, since its damage may depend on where the upgrade ends."""
        return {self.change, self.component, f"{self.change}/{self.component}", *(trap.name for trap in self.traps)}


def is_harmless(trap):
    return "names" not in trap


def status_of(trap, problems):
    """A known miss excuses only the problem that it names."""
    if not problems:
        return "PASS"
    return "KNOWN" if problems == [trap.get("known", "").partition(":")[0]] else "FAIL"


def batches_of(path):
    file = configparser.ConfigParser(interpolation=None)
    file.read_string(path.read_text(), str(path))
    change, component = path.parent.name, path.stem
    batches = {}
    for trap in (file[name] for name in file.sections()):
        name = trap.name if is_harmless(trap) or trap.getboolean("alone") else f"{change}/{component}"
        batches.setdefault(name, Batch(name, change, component, [])).traps.append(trap)
    return list(batches.values())


def all_batches():
    return [batch for path in sorted(DIRECTORY.glob("*/*.ini")) for batch in batches_of(path)]
