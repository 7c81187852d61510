"""The series, the trace and the trails that a run records. The program must be on the PATH."""

import csv
import json
import subprocess
from pathlib import Path

import pytest

STEADY = """name: steady
start: warm
duration: %s
topics: { t: { partitions: %d } }
producers: { p: { topic: t, rate: 20/s, key: uniform(500) } }
consumers: { g: { topics: [t], %s } }
timeline: [%s]
"""
VARIANTS = (STEADY % ("3s", 1, "members: 1", "{ id: kill, at: 1s, crash: leader of t-0, for: 1s }")
            + "variants: { short: {}, long: { timeline.kill.for: 1500ms } }\n")


@pytest.fixture(autouse=True)
def in_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def kafkasim(*words, status=0):
    done = subprocess.run(["kafkasim", *words], capture_output=True, text=True)
    assert done.returncode == status, done.stderr
    return done.stdout + done.stderr


def record(scenario, *words, out="out"):
    Path("s.yaml").write_text(scenario)
    kafkasim("run", "s.yaml", "--out", out, *words)


def column(file, name):
    with open(f"out/series/{file}.csv") as lines:
        return [(float(row["time_s"]), float(row[name])) for row in csv.DictReader(lines)]


def flow_of_group():
    return next(c for c in json.loads(Path("out/series/flow.json").read_text())["clients"] if c["kind"] == "group")


def test_records_that_are_processed_again_have_their_own_series():
    record(STEADY % ("30s", 1, "commit: none, process: 10ms, config: { auto.offset.reset: earliest }",
                     "{ at: 10s, restart: g/1 }"))
    result = json.loads(Path("out/result.json").read_text())
    again = result["delivery"]["g"]["redelivered"]
    assert again == pytest.approx(200, abs=1)
    assert max(value for _, value in column("repeats", "g")) == again
    # The records that arrive until the member has worked through the repeats.
    peak = result["lag"]["g"]["peak"]
    assert 0 < peak < again
    assert max(value for _, value in column("lag", "g")) == peak
    assert max(row[2] for row in flow_of_group()["waiting"]) == peak


@pytest.mark.parametrize("start", [32, 32.7, 33.3, 34.1])
def test_no_line_rises_before_its_fault(start):
    record(STEADY % ("400s", 1, "members: 1", f"{{ at: {start}s, freeze: g/1, for: 8s }}"))
    flow = flow_of_group()
    for line, calm in ((flow["age"], 0.1), ([(row[0], row[2]) for row in flow["waiting"]], 1)):
        rise = next(i for i, (_, value) in enumerate(line) if value > calm)
        assert line[rise - 1][0] >= start - 0.4


def test_the_throughput_and_the_report_count_the_same_sends():
    record(STEADY % ("10s", 1, "members: 1", "{ at: 2s, crash: leader of t-0 }"))
    rates = column("throughput", "p sent")
    sent = sum(rate * (t - before) for (before, _), (t, rate) in zip([(0, 0), *rates], rates, strict=False))
    handed = json.loads(Path("out/page.json").read_text())["producers"]["p"]["handed"]
    assert round(sent) == handed[-1] == json.loads(Path("out/result.json").read_text())["records"]["p"]["sent"]


def test_only_the_option_writes_the_trace():
    record(VARIANTS)
    assert not list(Path("out").rglob("*.zst")) and Path("out/short/metrics.om").exists()
    record(VARIANTS, "--trace")
    assert Path("out/short/events.ndjson.zst").exists()
    assert "--out" in kafkasim("run", "s.yaml", "--trace", status=2)


@pytest.mark.parametrize("options, left, right, status", [
    ([], "short", "long", 1),
    ([], "", "", 0),
    (["--seeds", "1..2"], "short.seed-2", "long.seed-2", 1),
    (["--vary", "acks=1,all", "--variant", "short"], None, None, 1),
])
def test_compare_says_the_same_with_and_without_traces(options, left, right, status):
    answers = []
    for trace in ([], ["--trace"]):
        record(VARIANTS, *options, *trace)
        runs = [left, right] if left is not None else json.loads(Path("out/run.json").read_text())["runs"]
        answers.append(kafkasim("compare", *(f"out/{run}" for run in runs), status=status))
    assert answers[0] == answers[1] and " identical" in answers[0]


def test_compare_does_not_take_another_run_for_the_stored_one():
    record(VARIANTS)
    saved = Path("out/scenario/s.yaml")
    saved.write_text(saved.read_text().replace("20/s", "30/s"))
    assert "--trace" in kafkasim("compare", "out/short", "out/long", status=2)


def test_why_and_the_report_have_the_same_trail():
    scenario = STEADY.replace("rate: 20/s, key: uniform(500)", "config: { acks: 1 }") % (
        "30s", 1, "members: 1", "{ at: 9s, isolate: leader of t-0, except: clients, for: 15s }, "
        "{ id: one, at: 10s, send: p, records: 1, wait: false }")
    record(scenario)
    stages = json.loads(Path("out/page.json").read_text())["followed"][0]["stages"]
    journey = json.loads(kafkasim("why", "s.yaml", "p#0", "--json", "--seeds", "0"))["journey"]
    of_report = [stage["t"] for stage in stages if stage["kind"] not in ("partition", "lost")]
    assert [step["at_s"] for step in journey] == pytest.approx(of_report, abs=1e-5) and len(journey) >= 6


def test_partitions_that_the_timeline_creates_have_series_from_then_on():
    record(STEADY % ("20s", 1, "config: { metadata.max.age.ms: 1000, auto.offset.reset: earliest }",
                     "{ at: 2s, add_partitions: t, to: 2, assignment: [[3]] }, { at: 3s, create_topic: u }, "
                     "{ at: 4s, add_partitions: u, to: 2, assignment: [[9]], gets: INVALID_REPLICA_ASSIGNMENT }, "
                     "{ at: 15s, crash: broker 3, for: 1s }"))
    with open("out/series/availability.csv") as lines:
        rows = {float(row["time_s"]): row for row in csv.DictReader(lines)}
    assert [rows[time]["t-1 serving"] for time in (1, 10, 15.5)] == ["", "3", "0"]
    assert [rows[time]["u-0 state"] for time in (2, 10)] == ["", "3"]
    assert "u-1 state" not in rows[10]
    assert column("committed_lag", "g t-1")[-1][1] == 0
    assert dict(column("offsets", "t-1 log_end on broker 3"))[10] == 0
