"""Checks the length of the lessons' summaries at 100 columns. The program must be on the PATH.

Exit status: 0 within the limits, 1 too long.
"""

import contextlib
import os
import statistics
import subprocess
import sys
import termios
from pathlib import Path

CHAPTERS = Path(__file__).resolve().parents[2] / "scenarios/chapters.txt"
MAX_MEDIAN = 32
MAX_FIRST_LESSON = 45
README_LESSON = "acks-and-a-leader-crash"  # scenarios/run starts with it


def summary_length(lesson: str) -> int:
    screen, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 100))
    with subprocess.Popen(["kafkasim", "run", lesson], stdout=terminal) as process:
        os.close(terminal)
        output = b""
        with contextlib.suppress(OSError):  # Linux reports the end of the output as an error
            while chunk := os.read(screen, 4096):
                output += chunk
    os.close(screen)
    if process.returncode != 0:
        raise subprocess.CalledProcessError(process.returncode, process.args)
    return output.count(b"\n")


def main() -> int:
    lessons = [line for line in CHAPTERS.read_text().splitlines() if line and not line.startswith(("#", "[", "level:"))]
    lengths = {lesson: summary_length(lesson) for lesson in lessons}
    limits = [("the median", statistics.median(lengths.values()), MAX_MEDIAN),
              *((lesson, lengths[lesson], MAX_FIRST_LESSON) for lesson in (lessons[0], README_LESSON))]
    for name, length, limit in limits:
        print(f"{'failure: ' if length > limit else ''}{name} has {length:g} lines, and may have {limit}")
    return 1 if any(length > limit for _, length, limit in limits) else 0


if __name__ == "__main__":
    sys.exit(main())
