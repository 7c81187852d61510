"""Runs lessons with other random seeds, and prints `failure: FILE [VARIANT] EXPECTATION` for each failure.

The program must be on the PATH. Exit status: 0 all expectations passed, 1 one failed, 2 a run did not end normally.
"""

import argparse
import json
import subprocess
import sys


def failures(file: str, seeds: str) -> int:
    command = ["kafkasim", "run", file, "--json", "--jobs", "1", "--seeds", seeds]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    runs = json.loads(done.stdout) if done.returncode in (0, 1) else []
    if isinstance(runs, dict):  # a single run
        runs = [runs]
    failed = [(run, check) for run in runs for check in run["expectations"] if not check["holds"]]
    for run, check in failed:
        variant = f" [{run['variant']}]" if run["variant"] else ""
        print(f"failure: {file}{variant} {check['text']}\n  seed {run['seed']} gives {check['value']}", flush=True)
    if not runs or done.returncode != (1 if failed else 0):
        print(f"error: {' '.join(command)} exited with status {done.returncode}", file=sys.stderr)
        sys.exit(2)
    return len(failed)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", required=True, metavar="A..B")
    parser.add_argument("files", nargs="+", metavar="FILE")
    options = parser.parse_args()
    failed = sum(failures(file, options.seeds) for file in options.files)
    print(f"{len(options.files)} lessons, {failed} failed expectations")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
