#!/usr/bin/python3
"""Pages in a real browser: every lesson and one recording of each kind opens, fits and says what the result says.

Usage: pages.py PROGRAM SCENARIOS               all of them
       pages.py PROGRAM SCENARIOS --some        those in SAYS, and a sample that changes with the commit
       pages.py PROGRAM SCENARIOS WORD...       only files with one of these words; prints how long each page took
"""
from __future__ import annotations

import json
import os
import pathlib
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from browser import Browser
from interactions import try_out

MOST_BYTES = 3_000_000
MOST_CAUSES = 16
MOST_FINDINGS = 400
SKIPPED = 77
FLAGSHIP = "acks-and-a-leader-crash"
# What a page must say of a lesson, where it opens.
SAYS = {
    FLAGSHIP: (".outcome", r"acks-1: 3,993 of 60,000 acknowledged records are lost"),
    "T04-dead-producer-blocks-readers": (".caption",
                                         r"\d+ records in t.0 are beyond the last stable offset.*dead has an open"),
    "frozen-producer-and-its-readers": (".saved", r"transaction.timeout.ms 60000 → 10000"),
    "close-commits-a-batch-nobody-processed": (".outcome", r"closed .*never processes 12,000 records"),
    "a-member-crashes": (".outcome", r"750 records are redelivered.*billing .* 43\.\d s"),
    "exactly-once-and-an-email": (".caption", r"biller/1, the last owner of .*has restarted"),
}
HOUR = """name: "<img src=x onerror=hacked=1> & an hour"
about: "</script><script>hacked=1</script> {{PROGRAM}}"
duration: 1h
settle: 10s
topics: { orders: { partitions: 12 } }
producers:
  checkout: { topic: orders, rate: 300/s, key: uniform(1000) }
  web: { topic: orders, rate: 100/s, config: { acks: 1 } }
consumers: { billing: { topics: [orders], members: 4, process: 1ms } }
timeline:
  - { every: 5min from 3min until 55min, crash: random broker, for: 30s }
  - { at: 30min, note: "<script>hacked=1</script>" }
"""


def pages_of(root: pathlib.Path, words: list[str]) -> list[pathlib.Path]:
    lessons = [f for f in sorted(root.rglob("*.yaml")) if f.parent.name != "reality"]
    kinds: dict[str, pathlib.Path] = {}
    for file in sorted((root / "reality").glob("*.yaml")):
        kinds.setdefault(file.name.split(".")[0], file)
    files = lessons + list(kinds.values())
    return [f for f in files if not words or any(word in str(f) for word in words)]


def some_of(files: list[pathlib.Path], root: pathlib.Path) -> list[pathlib.Path]:
    head = subprocess.run(["git", "-C", str(root), "rev-parse", "HEAD"], capture_output=True, text=True)
    turn = int(head.stdout[:8] or "0", 16)
    stride = 3 if "KAFKASIM_LONG" in os.environ else 24
    return [file for i, file in enumerate(files) if (i + turn) % stride == 0 or file.stem in SAYS]


def build(program: str, scenario: pathlib.Path, page: pathlib.Path) -> list[dict[str, Any]]:
    """Runs it, writes its page, and gives the result documents."""
    ran = subprocess.run([program, "run", str(scenario), "--json", "--report", str(page)],
                         capture_output=True, text=True)
    if ran.returncode > 1:
        raise RuntimeError(f"{scenario}: {ran.stderr}")
    results = json.loads(ran.stdout)
    results = results if isinstance(results, list) else [results]
    results[0]["file"] = scenario.stem
    return results


def compare(told: dict[str, Any], result: dict[str, Any]) -> list[str]:
    """What the page's own drawings say, against the result."""
    wrong = []
    for who, counts in result["records"].items():
        if who == "total":
            continue
        for key, value in told["producers"].get(who, {}).items():
            if value != counts[key]:
                wrong.append(f"{who} {key}: the page says {value}, the result {counts[key]}")
    for who, counts in result["records"].items():
        for harm in ("lost", "duplicated", "reordered"):
            if harm == "reordered" and counts[harm] <= counts["duplicated"]:
                continue  # copies alone are no disorder
            explained = [harm, who.split("/")[0]] in told["causes"]
            if who != "total" and counts[harm] and len(told["causes"]) < MOST_CAUSES and not explained:
                wrong.append(f"{counts[harm]} records of {who} are {harm}, and nothing says why")
    shown = {(finding["harm"], finding["cause"], finding["of"]) for finding in told["findings"]}
    found = {(finding["harm"], finding["cause"], finding["of"]) for finding in result["findings"]}
    if found - shown and len(result["findings"]) <= MOST_FINDINGS:
        wrong.append(f"the page lacks the findings {found - shown}")
    if not told["linked"]:
        wrong.append("an event refers to a finding that the page lacks")
    if told["lost"] != result["records"]["total"]["lost"]:
        wrong.append(f"lost pieces: the page says {told['lost']}, the result {result['records']['total']['lost']}")
    for name, ends in told["ends"].items():
        for broker, end in ends.items():
            replica = result["partitions"][name]["replicas"].get(broker)  # none: its directory is offline
            if replica is not None and end != replica["log_end"]:
                wrong.append(f"{name} on {broker} ends at {end}, not at {replica['log_end']}")
    return wrong


# What is drawn comes from these curves; their last point is the state at the end.
TOLD = """
const last = c => c.length ? c[c.length - 1] : 0;
return JSON.parse(document.getElementById("data").textContent).runs.map(({run}) => ({
  producers: Object.fromEntries(Object.entries(run.producers).map(([n, p]) =>
    [n, {acked: last(p.acknowledged), lost: last(p.lost), sent: last(p.handed)}])),
  causes: run.causes.map(c => [c.harm, c.of]),
  findings: run.findings,
  linked: run.story.every(line => (line.findings || []).every(index => index < run.findings.length)),
  lost: run.lost.reduce((sum, l) => sum + l.records, 0),
  ends: Object.fromEntries(Object.entries(run.partitions).map(([n, p]) =>
    [n, Object.fromEntries(Object.entries(p.end).map(([b, c]) => [b, last(c)]))]))}));
"""


def look(browser: Browser, page: pathlib.Path, results: list[dict[str, Any]]) -> tuple[list[str], float]:
    wrong = []
    for width in (400, 1280):
        browser.size(width)
        took = browser.open(page)
        wrong += [f"{width} px: {complaint}" for complaint in browser.complaints()]
        if (wide := browser.run("return document.documentElement.scrollWidth")) > width:
            wrong.append(f"{width} px: the page is {wide} px wide")
        if browser.run("return document.body.dataset.ready") != "yes":
            wrong.append(f"{width} px: it never got ready")
    for told, result in zip(browser.run(TOLD), results, strict=False):  # a page holds a limited number of runs
        wrong += compare(told, result)
    if browser.text("#name") != results[0]["scenario"]:
        wrong.append(f"it is called {browser.text('#name')!r}")
    where, wanted = SAYS.get(results[0]["file"], ("body", ""))
    if not re.search(wanted, " ".join(browser.text(where).split())):
        wrong.append(f"{where} says {browser.text(where)[:150]!r}, not {wanted!r}")
    if browser.run("return typeof hacked") != "undefined":
        wrong.append("a name was taken for markup")
    if page.stat().st_size > MOST_BYTES:
        wrong.append(f"{page.stat().st_size:,} bytes")
    return wrong, took


def main() -> int:
    if resource.getrlimit(resource.RLIMIT_AS)[0] != resource.RLIM_INFINITY:
        print("left out: Chromium does not start where address space is limited (ulimit -v)")
        return SKIPPED
    program, root, words = sys.argv[1], pathlib.Path(sys.argv[2]), sys.argv[3:]
    some = words == ["--some"]
    if some:
        words = []
    failures = 0
    opened: dict[str, float] = {}
    with tempfile.TemporaryDirectory() as folder, Browser() as browser, ThreadPoolExecutor(2) as pool:
        hour = pathlib.Path(folder) / "hour.yaml"
        hour.write_text(HOUR)
        lessons = pages_of(root, words)
        files = (some_of(lessons, root) if some else lessons) + ([hour] if not words or "hour" in words else [])
        began = time.monotonic()
        built = [(file, pathlib.Path(folder) / f"{i}.html") for i, file in enumerate(files)]
        waiting = [pool.submit(build, program, file, page) for file, page in built]
        for (file, page), results in zip(built, waiting, strict=True):
            wrong, took = look(browser, page, results.result())
            if file.stem == FLAGSHIP:
                wrong += try_out(browser, page)
            failures += bool(wrong)
            opened[file.name] = took
            if wrong or words:
                print(f"{file.name}: {page.stat().st_size / 1000:.0f} kB, open in {took:.2f} s", *wrong[:8], sep="\n  ")
            page.unlink()
        print(f"{len(files)} pages, {failures} with mistakes, {time.monotonic() - began:.0f} s")
        if opened:  # a benchmark: it decides nothing
            slowest = max(opened, key=lambda name: opened[name])
            print(f"open in {statistics.median(opened.values()):.2f} s, {slowest} in {opened[slowest]:.2f} s")
    return 1 if failures or not files else 0


if __name__ == "__main__":
    sys.exit(main())
