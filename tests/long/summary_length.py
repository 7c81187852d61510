"""Checks the length of summaries at 100 columns. The program must be on the PATH.

The median is that of every fifth scenario in causes.txt. A lesson also prints its question and its answer.

Exit status: 0 within the limits, 1 too long.
"""

import contextlib
import os
import re
import statistics
import subprocess
import sys
import tempfile
import termios
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MAX_MEDIAN = 32
MAX_FIRST_LESSON = 45
README_LESSON = "acks-and-a-leader-crash"  # scenarios/run starts with it


def summary_length(scenario: str) -> int:
    screen, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 100))
    with subprocess.Popen(["kafkasim", "run", scenario], stdout=terminal) as process:
        os.close(terminal)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error
            while chunk := os.read(screen, 4096):
                output += chunk
    os.close(screen)
    if process.returncode > 1:  # 1 is a failed expectation
        raise subprocess.CalledProcessError(process.returncode, process.args)
    return output.count(b"\n")


def median_length() -> float:
    text = (ROOT / "tests/sim/analysis/causes/causes.txt").read_text()
    cases = re.split(r"^=== .*\n", text, flags=re.MULTILINE)[1::5]
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "s.yaml"
        lengths = []
        for case in cases:
            file.write_text(case.split("\n--- ")[0])
            lengths.append(summary_length(str(file)))
    return statistics.median(lengths)


def main() -> int:
    chapters = (ROOT / "scenarios/chapters.txt").read_text().splitlines()
    first = next(line for line in chapters if line and not line.startswith(("#", "[", "level:")))
    limits = [("the median", median_length(), MAX_MEDIAN),
              *((lesson, summary_length(lesson), MAX_FIRST_LESSON) for lesson in (first, README_LESSON))]
    for name, length, limit in limits:
        print(f"{'failure: ' if length > limit else ''}{name} has {length:g} lines, and may have {limit}")
    return 1 if any(length > limit for _, length, limit in limits) else 0


if __name__ == "__main__":
    sys.exit(main())
