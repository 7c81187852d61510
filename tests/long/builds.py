"""Installs and builds what a check needs."""

import pathlib
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Failed(Exception):
    def __init__(self, message: str, status: int) -> None:
        super().__init__(message)
        self.status = status


def packages(*groups: str) -> list[str]:
    return [".ci/prepare", "--packages", *groups]


def preset(name: str, *targets: str) -> list[list[str]]:
    build = ["cmake", "--build", "--preset", name, "--target", *targets]
    return [packages("program", "tests", "sanitizers"), ["cmake", "--preset", name, "--log-level=WARNING"], build]


# The preset `fuzz` has the address and undefined behaviour sanitizers, so one build serves them and the fuzzers.
STEPS = {
    "release": [[".ci/prepare", "all"]],
    "fuzz": preset("fuzz", "kafkasim", "kafkasim_tests", "kafkasim_chaos", "kafkasim_requests", "kafkasim_tables",
                   "kafkasim_fuzzer"),
    "gcc": preset("gcc", "quick_tests"),
    "tsan": preset("tsan", "kafkasim"),
    "cluster": [packages("cluster")],
    "compilers": [packages("sanitizers", "determinism")],
    "tidy": [packages("program", "tests", "tidy")],
}


def prepare(need: str) -> None:
    """Runs the steps of one key of STEPS. They do nothing if all is up to date."""
    for command in STEPS[need]:
        if status := subprocess.call(command, cwd=ROOT):
            raise Failed(f"this command failed: {' '.join(command)}", 2 if status == 2 else 1)
