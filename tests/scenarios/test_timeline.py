"""The events that the section Timeline prints and omits. The program must be on the PATH."""

import subprocess
from pathlib import Path

import pytest

BASE = """name: timeline
start: warm
duration: 35s
topics: { t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], members: 2 } }
"""
SLOW = "{ at: 2s, slow: g/1, process: 5ms, for: 10s }"
# A timeline, the words that the section has, and the words that only `--events all` has.
CASES = {
    "a routine return": ("{ at: 2s, crash: broker 1, for: 12s }", ["fences broker 1"], ["running again", "unfences"]),
    "a return that ends an outage": (
        "{ at: 2s, crash: [broker 2, broker 3], for: 15s }", ["shrinks to broker 1", "grows to brokers 1"], []),
    "a repair after the traffic": ("{ at: 2s, crash: broker 3 }", ["shrinks to brokers 1 and 2"], ["traffic ends"]),
    "a pause that outlasts the traffic": ("{ at: 30s, crash: g/1 }", ["removes consumer g/1", "rebalance"], []),
    "a slowdown": (SLOW, ["slowdown of consumer g/1 ends"], []),
    "a slowdown of a dead process": (SLOW + ", { at: 5s, crash: g/1 }", ["crashes"], ["12.0"]),
    "a fencing after a restart of the controller": (
        "{ at: 2s, crash: controller, for: 10s }, { at: 4s, crash: broker 1 }", ["restarted at 15 s"], ["heartbeat"]),
}


def timeline(folder, text, *words):
    (folder / "s.yaml").write_text(BASE + text)
    output = subprocess.run(["kafkasim", "run", folder / "s.yaml", *words], capture_output=True, text=True, check=True)
    return " ".join(output.stdout.split("\nTimeline\n")[1].split("\n\n")[0].split())


@pytest.mark.parametrize("name", CASES)
def test_the_timeline_has_the_events_that_matter(tmp_path: Path, name: str) -> None:
    entries, printed, omitted = CASES[name]
    short, whole = (timeline(tmp_path, f"timeline: [{entries}]\n", *words) for words in ([], ["--events", "all"]))
    assert [words for words in printed if words not in short] == []
    assert [words for words in omitted if words in short or words not in whole] == []


def test_variants_share_an_event_with_the_range_of_its_times(tmp_path: Path) -> None:
    text = timeline(tmp_path, """timeline: [{ id: stop, at: 2s, freeze: p, for: 1s }]
variants: { early: {}, late: { timeline.stop.at: 2.4s } }
""")
    assert text.startswith("2.0-2.4 s * ")
    assert text.count("frozen") == 1
