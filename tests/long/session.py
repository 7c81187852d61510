"""Runs checks until the time is over, and reports what happened."""

import collections
import pathlib
import subprocess
import time
from collections.abc import Callable

from . import known, rotation
from .checks import Check
from .process import Process

SHOWN_LINES = 20


def commit() -> str:
    command = ["git", "describe", "--always", "--abbrev=10", "--exclude=*", "--dirty= with uncommitted changes"]
    try:
        return subprocess.check_output(command, text=True, stderr=subprocess.DEVNULL).strip()
    except (OSError, subprocess.CalledProcessError):
        return "unknown"


class Session:
    def __init__(
        self, folder: pathlib.Path, order: rotation.Saved | rotation.Fixed, prepare: Callable[[str], None],
        entries: list[known.Entry],
    ) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.folder, self.order, self.prepare, self.entries = folder, order, prepare, entries
        self.commit = commit()
        self.prepared: set[str] = set()
        self.seconds = 0.0  # without the builds
        self.outcomes: list[tuple[str, str]] = []  # the name and the outcome of each run
        self.failures: list[str] = []
        print(f"Commit {self.commit}", flush=True)

    def run(self, checks: list[Check], jobs: int, seconds: float | None = None) -> None:
        """Starts checks for so many seconds. Without a time, each check runs once."""
        waiting = {check.name: check for check in checks}
        running: list[Process] = []
        end = self.seconds + (float("inf") if seconds is None else seconds)
        try:
            while running or (waiting and self.seconds < end):
                if waiting and self.seconds < end and len(running) < jobs:
                    name, seed = self.order.next(list(waiting))
                    missing = [need for need in waiting[name].needs if need not in self.prepared]
                    if not missing:
                        running.append(Process(waiting.pop(name), seed, self.folder))
                        continue
                    if not running:  # a build would slow the running checks down, and could cause a timeout
                        print(f"Preparing {missing[0]}", flush=True)
                        self.prepare(missing[0])
                        self.prepared.add(missing[0])
                        continue
                start = time.monotonic()
                time.sleep(0.05)
                for process in [process for process in running if process.is_over()]:
                    self.record(process)
                    running.remove(process)
                    if seconds is not None:
                        waiting[process.check.name] = process.check
                        waiting = {check.name: check for check in checks if check.name in waiting}
                self.seconds += time.monotonic() - start
        finally:
            for process in running:
                process.stop()
                process.log.unlink(missing_ok=True)

    def repeat_known(self, checks: list[Check]) -> None:
        """Runs the input of each known failure of these checks."""
        for check in checks:
            for run in check.repetitions(self.entries):
                self.order = rotation.Fixed(run.repeats[0].seed or 0)
                self.run([run], jobs=1)

    def record(self, process: Process) -> None:
        name = process.check.name
        outcome, reason = process.finish(self.entries)
        self.outcomes.append((name, outcome))
        print(f"{outcome:<8} {name:<28} seed {process.seed:<10} {process.seconds():5.0f} s", flush=True)
        if outcome == "known":
            print("".join(f"    {failure}\n" for failure in process.lines_after("failure: ")), end="")
        elif outcome != "passed":
            print("".join(f"    {line[:300]}\n" for line in process.lines()[-SHOWN_LINES:]), end="")
        if outcome == "failed":
            self.failures.append(f"{name} failed at commit {self.commit}: {reason}\n"
                                 f"  Log:    {process.log}\n  Repeat: {process.repeat_command()}")
            print(self.failures[-1], flush=True)
        else:
            process.log.unlink()
        self.order.finished(name, process.seed)

    def summary(self, selected: list[Check]) -> str:
        counts = collections.Counter(outcome for _, outcome in self.outcomes)
        started = {name for name, _ in self.outcomes}
        lines = ["", *self.failures]
        if skipped := sorted({name for name, outcome in self.outcomes if outcome == "skipped"}):
            lines.append(f"Skipped on this machine: {', '.join(skipped)}")
        if left := [check.name for check in selected if check.name not in started]:
            lines.append(f"Not reached in this call: {', '.join(left)}")
        lines.append(f"Commit {self.commit}: {len(started)} of {len(selected)} checks ran in "
                     f"{self.seconds / 60:.1f} minutes")
        lines.append(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped"
                     + (f", {counts['known']} with known failures" if counts["known"] else ""))
        return "\n".join(lines)
