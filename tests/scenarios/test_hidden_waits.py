"""Waits that no latency of a processed record shows: a stuck partition, and sends that are overdue."""

import json
import subprocess

import pytest


def run(scenario, *words):
    done = subprocess.run(["kafkasim", "run", "-", "--json", *words], input=scenario, capture_output=True, text=True)
    assert done.returncode in (0, 1), done.stderr
    return json.loads(done.stdout)


STUCK = {
    "a record outlasts the session": """heartbeats: between_records, commit: sync,
      slow.records: { offsets: { t-0: 20 }, process: 60s }, config: { session.timeout.ms: 30000 }""",
    "a record blocks its thread": "workers: 3, commit: sync, on.failure: { fail.offsets: { t-0: 20 }, backoff: 1s }",
}


@pytest.mark.parametrize("case", STUCK)
def test_a_stuck_partition_is_in_the_summary_and_in_the_age(case, tmp_path):
    result = run(f"""name: stuck
start: warm
duration: 150s
topics: {{ t: {{ partitions: 3 }} }}
producers: {{ p: {{ topic: t, rate: 5/s, key: uniform(100) }} }}
consumers:
  g: {{ topics: [t], members: 2, process: 50ms, {STUCK[case]} }}
show: [peak_age(g)]
""", "--out", tmp_path)
    (problem,) = (problem for problem in result["problems"] if problem["metric"] == "unfinished")
    assert problem["total"] == result["delivery"]["g"]["waiting"] > 100
    # Offset 20 of t-0 is sent between 10 s and 20 s, and the run ends at 270 s.
    peak_s = result["shown_values"]["peak_age(g)"]["value"]
    assert 250 < peak_s < 260
    flows = json.loads((tmp_path / "series/flow.json").read_text())
    (flow,) = (flow for flow in flows["clients"] if flow["name"] == "g")
    assert flow["age"][-1] == pytest.approx([270, peak_s], abs=0.5)


def test_a_run_that_ends_with_its_traffic_has_no_stuck_records():
    result = run("""name: busy
start: warm
duration: 10s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s, config: { linger.ms: 300 } } }
consumers: { g: { topics: [t], process: 9ms } }
show: [unfinished(g)]
""")
    assert result["shown_values"]["unfinished(g)"]["value"] > 0
    assert result["problems"] == []


# The leader stands still for 8 s. With a small buffer, most of the records of that time wait before send().
BLOCKED = """name: blocked
start: warm
duration: 60s
topics: { t: { config: { min.insync.replicas: 2 } }, u: { assignment: [[3]] } }
producers: { p: { topic: t, rate: 200/s, config: { batch.size: 4096, buffer.memory: %d } } }
pipelines: { first: { from: [t], to: u, process: 3ms } }
consumers: { g: { topics: [t], process: 3ms }, h: { topics: [u] } }
timeline: [{ at: 10s, freeze: leader of t-0, for: 8s }]
"""
PERCENTILES = [
    ("time_to_processed(g, p95)", ""),
    ("time_to_processed(g, p90)", " after 5s"),
    ("first_delivery(g, p95)", ""),
    ("end_to_end(g, p95)", ""),
    ("end_to_end(g, p90)", " after 5s"),
    ("time_from_first_send(h, p95)", ""),
    ("time_from_first_send(h, p90)", " after 5s"),
    ("p99_time_to_processed(g)", ""),
    ("p99_end_to_end(g)", ""),
    ("p99_end_to_end_with_start_up(g)", ""),
    ("p99_time_from_first_send(h)", ""),
]


def test_a_percentile_counts_from_the_due_time():
    """A large buffer blocks no send, and so gives the value from the due time."""
    unblocked = run(BLOCKED % 2**25 + f"show: {json.dumps([metric + scope for metric, scope in PERCENTILES])}")

    def check(factor):
        lines = [f"{metric} < {round(unblocked['shown_values'][metric + scope]['value'] * 1000 * factor)}ms{scope}"
                 for metric, scope in PERCENTILES]
        return run(BLOCKED % 4096 + f"expect: {json.dumps(lines)}")["expectations"]

    assert [line for line in check(1.05) if not line["holds"]] == []
    for line in check(0.95):
        assert (line["holds"], line.get("suggestion")) == (False, "overdue(p) < 1s"), line
