"""Reads tests/known_failures.txt, and compares it with the failures of a run."""

import pathlib
import re
from collections.abc import Iterable
from typing import NamedTuple

FILE = pathlib.Path(__file__).resolve().parents[1] / "known_failures.txt"
# A name can contain the separator, as an expectation with `any` does. A reason cannot.
LINE = re.compile(r"(\S+)(?: --seed (\d+))? \| (\S.*) \| [^|\s][^|]*")
# These tests read the list themselves. All other entries belong to a check of tests/soak.
TESTS = ("kafka-python",)


class Entry(NamedTuple):
    check: str
    name: str
    seed: int | None = None  # a seed of tests/soak that reproduces the failure


def read(file: pathlib.Path = FILE) -> list[Entry]:
    """Raises ValueError for a malformed or repeated line."""
    entries: dict[tuple[str, str], Entry] = {}
    for number, line in enumerate(file.read_text().splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        if not (found := LINE.fullmatch(line)):
            raise ValueError(f"{file}:{number}: expected CHECK [--seed N] | NAME | REASON")
        check, seed, name = found.groups()
        if (check, name) in entries:
            raise ValueError(f"{file}:{number}: this failure is already listed")
        entries[check, name] = Entry(check, name, int(seed) if seed else None)
    return list(entries.values())


def names(check: str) -> set[str]:
    return {entry.name for entry in read() if entry.check == check}


def differences(check: str, failures: set[str], listed: set[str], expected: set[str]) -> list[str]:
    """`expected` holds the listed failures whose inputs were part of the run."""
    return [*(f"not in tests/{FILE.name}: {check} | {name}" for name in sorted(failures - listed)),
            *(f"in tests/{FILE.name}, but did not occur: {check} | {name}" for name in sorted(expected - failures))]


def compare(check: str, failures: Iterable[str]) -> list[str]:
    """Returns the differences for a test that has run all its inputs."""
    listed = names(check)
    return differences(check, set(failures), listed, listed)
