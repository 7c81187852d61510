"""Tests tests/budget/check on a small build directory whose objects are written in assembly language."""

import json
import pathlib
import subprocess
import sys

import pytest

CHECK = pathlib.Path(__file__).with_name("check")
# Each object has 20 functions of 50 bytes, so it counts 20 + 1,000 / 100 = 30, or 300 if it is optimized.
CODE = ".text\n" + "".join(f".globl f{number}\nf{number}: .zero 50\n" for number in range(20))
OBJECTS = {"hot.dir/a.o": "-O0 -O1", "cold.dir/a.o": "-O2 -O0", "tests.dir/a.o": "-O0", "unused.dir/a.o": "-O2"}


@pytest.mark.skipif(sys.platform != "linux", reason="the count reads ELF objects")
@pytest.mark.parametrize(
    ("compiler", "program", "tests", "status"),
    [("clang++", 330, 30, 0), ("clang++", 329, 30, 1), ("clang++", 330, 29, 1), ("g++", 330, 30, 2)],
)
def test_the_count_may_reach_the_budget_but_not_exceed_it(tmp_path, compiler, program, tests, status):
    commands = [{"command": f"{compiler} {options} -o {name} -c a.cpp"} for name, options in OBJECTS.items()]
    (tmp_path / "compile_commands.json").write_text(json.dumps(commands))
    (tmp_path / "build.ninja").write_text(
        "rule compile\n  command = c++ -o $out -c a.cpp\n"
        + "".join(f"build {name}: compile\n" for name in OBJECTS)
        + "build kafkasim: phony hot.dir/a.o cold.dir/a.o\nbuild all: phony kafkasim tests.dir/a.o\n"
    )
    for name in OBJECTS:
        (tmp_path / name).parent.mkdir()
        subprocess.run(["as", "-o", tmp_path / name], input=CODE, text=True, check=True)
    budget = tmp_path / "budget.toml"
    budget.write_text(f"program = {program}\ntests = {tests}\n")
    assert subprocess.run([sys.executable, CHECK, tmp_path, "--budget", budget]).returncode == status
