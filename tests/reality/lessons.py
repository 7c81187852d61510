#!/usr/bin/env python3
"""Compares lessons with what tests/reality/record measured of them on a real cluster (lessons.csv).

  lessons.py            Runs the recorded lessons with seeds 1 to 20, and rewrites scenarios/reality/lessons.md.
  lessons.py --check    Runs seeds 1 and 2, and fails if a metric is outside its simulated range on that page.
                        With FILE..., as lessons.csv names them, it runs only these.

Both fail if tests/known_failures.txt does not list exactly the metrics that differ.
"""
import argparse
import csv
import itertools
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import agreement
import compare

ROOT = compare.ROOT
RECORDED = pathlib.Path(__file__).with_name("lessons.csv")
PAGE = compare.FILES / "lessons.md"
PROGRAM = ROOT / "build" / "release" / "bin" / "kafkasim"


def scenario_text(file: pathlib.Path) -> str:
    """A Markdown page stands for its first scenario."""
    text = file.read_text(encoding="utf-8-sig")
    block = re.search(r"```yaml\n(.*?)```", text, re.DOTALL)
    return block[1] if block and file.suffix == ".md" else text


def figure(experiment: str, measure: str, recorded: str) -> compare.Figure:
    return compare.Figure({"experiment": experiment, "figure": measure, "measure": measure, "recorded": recorded})


def simulate(program: str, text: str, variant: str, figures: list[compare.Figure], seeds: str, is_warm: bool) -> None:
    """Fills in the simulated values. The defaults stand for warm JVMs."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        shown = json.dumps([figure.measure for figure in figures])
        command = [program, "run", file.name, "--seeds", seeds, "--json", "--set", f"show={shown}",
                   *([] if is_warm else ["--set", agreement.HOST])]
        done = subprocess.run(command + (["--variant", variant] if variant else []), capture_output=True, text=True)
    if done.returncode not in (0, 1):
        sys.exit(f"kafkasim exited with status {done.returncode}: {done.stderr}")
    for document in json.loads(done.stdout):
        for one in figures:
            one.values.append(document["shown_values"][one.measure]["value"])


def load() -> list[compare.Figure]:
    with RECORDED.open(newline="") as file:
        return [figure(line["experiment"], line["measure"], line["recorded"])
                for line in csv.DictReader(file, delimiter=";")]


def save(added: list[compare.Figure]) -> None:
    """Adds values to those that are already recorded."""
    lines: dict[tuple[str, str], list[float]] = {}
    for one in load() + added:
        lines.setdefault((one.experiment, one.measure), []).extend(one.recorded)
    rows = [f"{experiment};{measure};{' '.join(f'{round(value, 3):.10g}' for value in recorded)}\n"
            for (experiment, measure), recorded in sorted(lines.items(), key=lambda line: line[0][0])]
    temporary = RECORDED.with_suffix(".new")
    temporary.write_text("".join(["experiment;measure;recorded\n", *rows]))
    temporary.replace(RECORDED)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true")
    parser.add_argument("files", nargs="*", metavar="FILE")
    parser.add_argument("--program", default=str(PROGRAM))
    options = parser.parse_args()
    experiments = [list(group) for _, group in itertools.groupby(load(), lambda one: one.experiment)]
    if options.files:
        experiments = [figures for figures in experiments if figures[0].experiment.split()[0] in options.files]
        if not options.check or not experiments:
            parser.error("FILE needs --check, and must be a file in lessons.csv")
    for figures in experiments:
        file, _, variant = figures[0].experiment.partition(" ")
        simulate(options.program, scenario_text(ROOT / file), variant, figures, "1..2" if options.check else "1..20",
                 file.startswith(agreement.WARM))
    everything = list(itertools.chain(*experiments))
    wrong = compare.outside_of_page(everything, PAGE) if options.check else []
    if not options.check:
        compare.rewrite_table(everything, PAGE)
    wrong += agreement.problems(rewrite=not options.check)
    print("\n".join(wrong) or f"{len(experiments)} lessons and variants compared", file=sys.stderr)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
