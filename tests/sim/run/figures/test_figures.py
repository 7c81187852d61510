"""Each figure has one name and one value in `expect`, `show`, `why` and `explain`. The program must be on the PATH."""

import json
import subprocess

import pytest

CRASHES = """name: crashes
duration: 25s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 50/s, key: uniform(9), instances: 2, config: { acks: 1 } } }
consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 6000, auto.offset.reset: earliest } } }
timeline: [{ at: 8s, crash: leader of t-0 }, { at: 12s, crash: g/1 }]
"""
SLOW = """name: slow
start: warm
duration: 10s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers: { g: { topics: [t], process: 20ms } }
"""
SHARED_ID = """name: shared
start: warm
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers: { a: { topics: [t], group: g }, b: { topics: [t], group: g } }
"""
ONE_LEADER = """name: one leader
start: warm
duration: 20s
topics: { t: { partitions: 3 } }
producers:
  p: { topic: t, rate: 50/s, key: uniform(50), config: { acks: 1 } }
  q: { topic: t, rate: 1/s }
timeline: [{ at: 5s, crash: leader of t-0 }]
"""
# Both groups miss 24 failed records. The group `late` also misses 41 records from before its start.
MISSING = """name: missing
duration: 10s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, config: { request.timeout.ms: 500, delivery.timeout.ms: 1000 } } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } }, late: { topics: [t], start: 1s } }
timeline: [{ at: 6s, isolate: p, for: 3s }]
"""
KEYS = """name: order
start: warm
duration: 25s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 30/s, count: 30, key: sequence(10), partition: round_robin } }
consumers: { GROUP: { topics: [t], start: 10s, config: { auto.offset.reset: earliest } } }
expect: [out_of_key_order(GROUP) == 0]
show: ["out_of_order(GROUP, key)"]
"""


@pytest.fixture
def kafkasim(tmp_path):
    def run(command, scenario, *words):
        (tmp_path / "s.yaml").write_text(scenario)
        return subprocess.run(["kafkasim", command, *(["s.yaml"] if scenario else []), *words], cwd=tmp_path,
                              capture_output=True, text=True, check=False)

    return run


def rows_of(kafkasim, scenario):
    return [row for row in json.loads(kafkasim("run", scenario, "--json").stdout)["measurements"] if row["metric"]]


def test_the_metric_of_each_row_has_its_value(kafkasim):
    rows = rows_of(kafkasim, CRASHES)
    show = json.dumps([row["metric"] for row in rows])
    shown = json.loads(kafkasim("run", CRASHES + f"show: {show}", "--json").stdout)
    assert len(rows) > 70
    assert {row["metric"]: row["value"] for row in rows} == {
        name: line["value"] for name, line in shown["shown_values"].items()}


@pytest.mark.soak
def test_explain_and_why_accept_each_label_of_the_summary(kafkasim):
    for row in rows_of(kafkasim, SLOW):
        if row["in_summary"]:
            assert f"Metric: {row['metric'].partition('(')[0]}(" in kafkasim("explain", "", row["label"]).stdout
            answer = json.loads(kafkasim("why", SLOW, row["label"], "--json").stdout)
            assert answer["figure"] == {key: row[key] for key in ("metric", "label", "value")}


@pytest.mark.parametrize(("word", "metric"), [
    ("lag, peak", "peak_lag"), ("peak_lag", "peak_lag"), ("At risk peak", "at_risk"),
    ("write outage, longest (fast, safe)", "outage"),
])
def test_a_label_or_a_metric_names_a_figure(kafkasim, word, metric):
    assert f"Metric: {metric}(" in kafkasim("explain", "", word).stdout


@pytest.mark.parametrize("lines", [
    'expect: ["outage(p) < 1s after 3s"]', 'expect: ["max(peak_lag(g)) < 5"]', 'expect: ["outage(p/1) < 1s"]',
    'plots: ["peak_lag(g)"]', 'monitoring: { alerts: { late: { when: "peak_lag(g) > 5" } } }',
])
def test_a_figure_covers_the_whole_run_and_the_whole_client(kafkasim, lines):
    done = kafkasim("check", CRASHES + lines)
    assert done.returncode == 2
    assert "s.yaml:7:" in done.stderr
    assert "whole run" in done.stderr or "all instances" in done.stderr


@pytest.mark.parametrize(("scenario", "lines", "meant"), [
    (SHARED_ID, "expect: [lost(p) == 0]", "missed(g)"),
    (SHARED_ID, "expect: [skipped(g) == 0]", "missed(g)"),
    (SHARED_ID, "expect: [never_processed(g) == 0]", "missed(g)"),
    (SHARED_ID, "show: [lost(p)]", "missed(g)"),
    (SHARED_ID, "show: [lost(p), missed(g)]", None),
    (SLOW, "show: [lag(g)]", "max(lag(g))"),
    (SLOW, "show: [committed_lag(g)]", "max(committed_lag(g))"),
    (SLOW, "show: [committed_lag(g), peak_lag(g)]", None),
    (ONE_LEADER, "show: [gap(p)]", "partition_gap(p)"),
    (ONE_LEADER, "show: [gap(p), outage(p)]", None),
])
def test_a_value_that_hides_a_harm_gets_a_warning(kafkasim, scenario, lines, meant):
    warnings = json.loads(kafkasim("run", scenario + lines, "--json").stdout)["warnings"]
    assert [meant in warning["text"] for warning in warnings] == ([True] if meant else [])


@pytest.mark.parametrize(("subject", "metric"), [
    ("write outage, longest (p)", "outage(p)"), ("write outage, longest (q)", "outage(q)"), ("outage(q)", "outage(q)"),
    ("records acknowledged (q)", "acked(q)"),
])
def test_why_takes_the_client_from_a_printed_label(kafkasim, subject, metric):
    answer = json.loads(kafkasim("why", ONE_LEADER, subject, "--json", "--seeds", "0").stdout)
    assert answer["figure"]["metric"] == metric


@pytest.mark.parametrize(("subject", "metric", "value", "harm"), [
    ("missing for any reason (late)", "missing(late)", 65, "passed over"),
    ("missing", "missing(late)", 65, "passed over"),
    ("missing(g)", "missing(g)", 24, "failed"),
    ("missing_failed(late)", "missing_failed(late)", 24, "failed"),
    ("missing: sent before the start (late)", "missing_before_start(late)", 41, "passed over"),
    ("twice(g)", "twice(g)", 0, None),
])
def test_why_states_the_named_figure_of_the_named_group(kafkasim, subject, metric, value, harm):
    answer = json.loads(kafkasim("why", MISSING, subject, "--json", "--seeds", "0").stdout)
    assert (answer["figure"]["metric"], answer["figure"]["value"], answer["harm"]) == (metric, value, harm)


def test_why_knows_the_label_of_the_producers_of_a_group(kafkasim):
    scenario = SLOW.replace("t: {} }", "t: {}, dead: {} }").replace(
        "process: 20ms", "on.failure: { fail.offsets: { t-0: 60 }, then: dead_letter(dead) }")
    answer = json.loads(kafkasim("why", scenario, "records acknowledged (g's producers)", "--json").stdout)
    assert (answer["figure"]["metric"], answer["figure"]["value"]) == ("acked(g)", 1)


def test_a_share_group_without_keys_has_no_row_on_its_order(kafkasim):
    scenario = SLOW.replace("process: 20ms", "share: true, members: 3, process: 20ms")
    assert "processed_out_of_order(g)" not in [row["metric"] for row in rows_of(kafkasim, scenario)]


def test_the_name_of_a_group_does_not_select_the_problem(kafkasim):
    problems = [json.loads(kafkasim("why", KEYS.replace("GROUP", name), "--json").stdout)["problem"]
                for name in ("billing", "hockey")]
    types = [problem["parts"][0]["occurrences"][0]["type"] for problem in problems]
    assert types[0] == types[1]
