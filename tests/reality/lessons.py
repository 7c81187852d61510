#!/usr/bin/env python3
"""Compares lessons with what tests/reality/record measured of them on a real cluster (lessons.csv).

  lessons.py            Runs the recorded scenarios with seeds 1 to 20. Rewrites their tables, scores and picture.
                        Those in more-seeds.txt run with seeds 1 to 200.
  lessons.py --check    Runs seeds 1 and 2, and fails if a metric is outside its simulated range in the tables.

With FILE..., as lessons.csv names them, both run only these. Both fail if the tolerances do not list exactly the
metrics that differ, or if one exceeds its ceiling.
"""
import argparse
import csv
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import agreement
import compare
import overlap
import pages

ROOT = compare.ROOT
RECORDED = pathlib.Path(__file__).with_name("lessons.csv")
PICTURED = "tests/reality/pictured/"
PROGRAM = ROOT / "build" / "release" / "bin" / "kafkasim"


def scenario_text(file: pathlib.Path) -> str:
    """A Markdown page stands for its first scenario."""
    text = file.read_text(encoding="utf-8-sig")
    block = re.search(r"```yaml\n(.*?)```", text, re.DOTALL)
    return block[1] if block and file.suffix == ".md" else text


def figure(experiment: str, measure: str, recorded: str) -> compare.Figure:
    return compare.Figure({"experiment": experiment, "figure": measure, "measure": measure, "recorded": recorded})


def run(program: str, text: str, is_warm: bool, arguments: list[str]) -> list[dict]:
    """Returns the result of each seed. The defaults stand for warm JVMs."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        command = [program, "run", file.name, "--json", *arguments, *([] if is_warm else ["--set", agreement.HOST])]
        done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode not in (0, 1):
        sys.exit(f"kafkasim exited with status {done.returncode}: {done.stderr}")
    return json.loads(done.stdout)


def simulate(program: str, text: str, variant: str, figures: list[compare.Figure], seeds: str, is_warm: bool,
             jobs: int | None = None) -> None:
    """Fills in the simulated values."""
    arguments = ["--seeds", seeds, "--set", f"show={json.dumps([figure.measure for figure in figures])}",
                 *(["--variant", variant] if variant else []), *(["--jobs", str(jobs)] if jobs else [])]
    for document in run(program, text, is_warm, arguments):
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


def page_of(one: compare.Figure) -> pathlib.Path:
    return overlap.VALUES if one.experiment.startswith(tuple(overlap.SETS)) else pages.QUIET


def rewrite(page: pathlib.Path, figures: list[compare.Figure]) -> None:
    """A figure that was not simulated keeps its row."""
    old = {(row.experiment, row.metric): row for row in pages.rows_of(page)}
    rows = [one if one.values else old.get((one.experiment, one.name)) for one in figures]
    compare.rewrite_table([row for row in rows if row], page)


def picture_problems(options: argparse.Namespace) -> list[str]:
    """picture.py is a separate process, because only that script needs PyYAML."""
    files = [str(ROOT / file) for file in options.files if file.startswith(PICTURED)]
    if options.files and not files:
        return []
    command = [sys.executable, "-B", RECORDED.with_name("picture.py"), "--program", options.program,
               "--jobs", str(options.jobs), *(["--check", *files] if options.check else [])]
    return ["tests/reality/picture.py has failed"] if subprocess.run(command).returncode else []


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", action="store_true")
    parser.add_argument("files", nargs="*", metavar="FILE")
    parser.add_argument("--program", default=str(PROGRAM))
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    options = parser.parse_args()
    recorded = load()
    experiments = [list(group) for _, group in itertools.groupby(recorded, lambda one: one.experiment)]
    if options.files:
        experiments = [figures for figures in experiments if figures[0].experiment.split()[0] in options.files]
        if not experiments:
            parser.error("FILE must be a file in lessons.csv")
    for figures in experiments:
        file, _, variant = figures[0].experiment.partition(" ")
        seeds = "1..2" if options.check else agreement.seeds_of(figures[0].experiment)
        simulate(options.program, scenario_text(ROOT / file), variant, figures, seeds, file.startswith(agreement.WARM),
                 options.jobs)
    wrong = picture_problems(options)
    for page in (pages.QUIET, overlap.VALUES):
        figures = [one for one in recorded if page_of(one) == page]
        if options.check:
            wrong += compare.outside_of_page([one for one in figures if one.values], page)
        else:
            rewrite(page, figures)
    wrong += agreement.problems(rewrite=not options.check)
    print("\n".join(wrong) or f"{len(experiments)} lessons and variants compared", file=sys.stderr)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
