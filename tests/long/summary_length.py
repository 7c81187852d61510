"""Checks the length of summaries at 100 columns. The program must be on the PATH.

The median is that of all lessons, without their question and answer. The first lesson counts with both.

Exit status: 0 within the limits, 1 too long.
"""

import contextlib
import os
import re
import statistics
import subprocess
import sys
import termios
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MAX_MEDIAN = 32
MAX_FIRST_LESSON = 45
README_LESSON = "acks-and-a-leader-crash"  # scenarios/run starts with it


def summary(scenario: str) -> str:
    screen, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 100))
    environment = os.environ | {"NO_COLOR": "1"}
    with subprocess.Popen(["kafkasim", "run", scenario], stdout=terminal, env=environment) as process:
        os.close(terminal)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error
            while chunk := os.read(screen, 4096):
                output += chunk
    os.close(screen)
    if process.returncode > 1:  # 1 is a failed expectation
        raise subprocess.CalledProcessError(process.returncode, process.args)
    return output.decode().replace("\r", "")


def length_without_teaching(lesson: str) -> int:
    below_question = summary(lesson).split("\n\n", 1)[1]
    return 2 + re.sub(r"^  Answer: .*?\n\n", "", below_question, flags=re.DOTALL | re.MULTILINE).count("\n")


def main() -> int:
    chapters = (ROOT / "scenarios/chapters.txt").read_text().splitlines()
    lessons = [line for line in chapters if line and not line.startswith(("#", "[", "level:"))]
    limits = [("the median", statistics.median(map(length_without_teaching, lessons)), MAX_MEDIAN),
              *((lesson, summary(lesson).count("\n"), MAX_FIRST_LESSON) for lesson in (lessons[0], README_LESSON))]
    for name, length, limit in limits:
        print(f"{'failure: ' if length > limit else ''}{name} has {length:g} lines, and may have {limit}")
    return 1 if any(length > limit for _, length, limit in limits) else 0


if __name__ == "__main__":
    sys.exit(main())
