"""A record keeps its identity through pipelines, retry topics and dead letter topics."""

import json
import subprocess

import pytest

SENT = 300
START = """name: identity
start: warm
duration: 30s
topics: { t: {}, a: {}, b: {}, c: {}, r: {}, d: {} }
producers: { p: { topic: t, rate: 10/s, key: uniform(20) } }
"""
FIRST = "first: { from: [t], to: a, process: 20ms, consumer.config: { session.timeout.ms: 6000 } }"
SECOND = "second: { from: [a], to: b }"
# The pipeline has written some outputs of a poll, and has not committed them.
PIPELINE_CRASH = "{ at: 2s, slow: first, process: 1s, for: 8s }, { at: 9s, crash: first, for: 1s }"
RETRIES = "on.failure: { fail: 100%, fail.times: 1, retry_topics: [{ topic: r, delay: 1s }] }"
DEAD_LETTERS = "on.failure: { fail: 100%, then: dead_letter(d) }"


def run(scenario, *words, status=0):
    done = subprocess.run(["kafkasim", "run", "-", "--json", *words], input=scenario, capture_output=True, text=True)
    assert done.returncode == status, done.stderr + done.stdout[:1000]
    return json.loads(done.stdout)


def measure(scenario, *metrics):
    """Returns the result, and then the value of each metric."""
    result = run(scenario + f"show: {json.dumps(metrics)}\n")
    return result, *(result["shown_values"][metric]["value"] for metric in metrics)


def chain(pipelines, groups, timeline=PIPELINE_CRASH):
    return START + f"pipelines: {{ {pipelines} }}\nconsumers: {{ {groups} }}\ntimeline: [{timeline}]\n"


def parts(result, metric, client="g"):
    """The amounts of a problem by the message ids of their causes."""
    (problem,) = (entry for entry in result["problems"] if (entry["metric"], entry["client"]) == (metric, client))
    assert problem["unexplained"] == 0
    return {part["causes"][0]["message_ids"][0]: part["amount"] for part in problem["parts"]}


DUPLICATES = {
    "a plain group": (FIRST, "g: { topics: [a] }"),
    "a group with workers": (FIRST, "g: { topics: [a], workers: 2 }"),
    "a share group": (FIRST, "g: { topics: [a], share: true }"),
    "two pipelines": (f"{FIRST}, {SECOND}", "g: { topics: [b] }"),
    "a retry topic": (FIRST, f"g: {{ topics: [a], {RETRIES} }}"),
    "a dead letter topic": (FIRST, f"h: {{ topics: [a], {DEAD_LETTERS} }}, g: {{ topics: [d] }}"),
}


@pytest.mark.parametrize("case", DUPLICATES)
def test_the_duplicates_of_a_pipeline_are_processed_again(case):
    result, made, processed, again, once, twice, missing = measure(
        chain(*DUPLICATES[case]), "effects(first, twice)", "processed(g)", "processed_again(g)", "once(g)", "twice(g)",
        "missing(g)")
    assert made > 0
    assert (processed, again, once, twice, missing) == (SENT + made, made, SENT - made, made, 0)
    cause = "history.several-copies" if case == "a dead letter topic" else "history.several-outputs"
    assert parts(result, "processed_again") == {cause: made}


def test_the_duplicates_of_a_pipeline_are_dead_lettered_again():
    _, made, again = measure(chain(FIRST, f"g: {{ topics: [a], {DEAD_LETTERS} }}"), "effects(first, twice)",
                             "dead_lettered_again(g)")
    assert again == made > 0


def test_redeliveries_do_not_explain_the_duplicates_of_a_pipeline():
    scenario = chain(FIRST, "g: { topics: [a], config: { session.timeout.ms: 6000 } }",
                     PIPELINE_CRASH + ", { at: 28s, crash: g, for: 1s }")
    result, made, redelivered = measure(scenario, "effects(first, twice)", "redelivered(g)")
    assert parts(result, "processed_again") == {"history.several-outputs": made, "history.received-again": redelivered}
    assert sum(parts(result, "redelivered").values()) == redelivered


def test_duplicates_count_while_their_poll_is_in_progress():
    scenario = chain(FIRST, "g: { topics: [a], process: 20ms, start: 27s, config: { auto.offset.reset: earliest } }")
    scenario = scenario.replace("30s", "34s\nsettle: 0s")
    _, made, again, twice, held = measure(scenario, "effects(first, twice)", "processed_again(g)", "twice(g)",
                                          "in_hand(g)")
    assert again == twice == made > 0 and held > 0


TRANSACTIONAL = FIRST.replace("process:", "delivery: transactional, process:")
NO_DUPLICATES = {
    "deduplication": (FIRST, "g: { topics: [a], deduplicate: id }", PIPELINE_CRASH, SENT),
    "transactions": (TRANSACTIONAL, "g: { topics: [a], config: { isolation.level: read_committed } }", PIPELINE_CRASH,
                     SENT),
    "the input and the output": (FIRST, "g: { topics: [t, a] }", "", 2 * SENT),
    "two pipelines with one input": (FIRST + ", other: { from: [t], to: a }", "g: { topics: [a] }", "", 2 * SENT),
    "two routes that meet": (FIRST + ", other: { from: [t], to: b }, last: { from: [a, b], to: c }",
                             "g: { topics: [c] }", "", 2 * SENT),
    "two groups with one dead letter topic": (
        FIRST, f"h: {{ topics: [t], {DEAD_LETTERS} }}, i: {{ topics: [t], {DEAD_LETTERS} }}, g: {{ topics: [d] }}", "",
        2 * SENT),
}


@pytest.mark.parametrize("case", NO_DUPLICATES)
def test_other_outputs_are_no_duplicates(case):
    *scenario, records = NO_DUPLICATES[case]
    assert measure(chain(*scenario), "processed_again(g)", "twice(g)", "once(g)")[1:] == (0, 0, records)


@pytest.mark.parametrize("keys", ["", ", workers: 2"])
def test_the_time_from_the_first_send_covers_each_hop(keys):
    pipelines = "first: { from: [t], to: a, process: 50ms }, second: { from: [a], to: b, process: 30ms }"
    result = run(chain(pipelines, f"g: {{ topics: [b], process: 10ms{keys} }}", "{ at: 10s, freeze: first, for: 5s }"))
    hops, whole = result["latency"]["time_to_processed"], result["latency"]["time_from_first_send"]["g"]
    assert whole["count"] == SENT
    assert whole["mean_ms"] == pytest.approx(sum(hop["mean_ms"] for hop in hops.values()), abs=0.01)
    assert whole["max_ms"] >= 5000 > hops["g"]["max_ms"]
    rows = [row["client"] for row in result["measurements"]
            if row["name"] == "max_time_from_first_send" and row["in_summary"]]
    assert "g" in rows and "first-group" not in rows


def test_the_time_from_the_first_send_is_a_metric():
    lines = ["time_from_first_send(g, max) > 5s", "time_from_first_send(g, max) < 1s before 9s",
             "max_time_from_first_send(g) > 5s",
             "time_from_first_send(first-group, p99) == time_to_processed(first-group, p99)"]
    run(chain(FIRST, "g: { topics: [a] }", "{ at: 10s, freeze: first, for: 5500ms }") + f"expect: {json.dumps(lines)}")


def forwarding(handler, topic="", reader="", faults=""):
    """The group forwards each of 120 records to topic d."""
    return f"""name: identity
start: warm
duration: 40s
settle: 60s
cluster: {{ config: {{ replica.lag.time.max.ms: 2000, log.retention.check.interval.ms: 1000,
                     log.initial.task.delay.ms: 1000 }} }}
topics:
  t: {{ assignment: [[3]] }}
  d: {{ assignment: [[1, 2]], config: {{ unclean.leader.election.enable: true{topic} }} }}
producers: {{ p: {{ topic: t, rate: 10/s, stop: 12s }} }}
consumers:
  g: {{ topics: [t], on.failure: {{ fail: 100%, {handler} }} }}
  {reader}
timeline: [{faults}]
"""


# Only broker 1 gets the last 70 records.
LOSS = "{ at: 4950ms, cut: broker 1, from: broker 2, for: 20s }, { at: 15s, crash: broker 1 }"
DEAD = "then: dead_letter(d)"
FORWARDED = {
    "lost": (forwarding(DEAD, faults=LOSS), {"missing_dead_lettered": 50, "missing_dead_letter_lost": 70}),
    "processed, then lost": (forwarding(DEAD, reader="h: { topics: [d] }", faults=LOSS),
                             {"missing_dead_lettered": 120}),
    "deleted by retention": (forwarding(DEAD, ", retention.ms: 2000, segment.ms: 1000"),
                             {"missing_dead_lettered": 120}),
    "deleted by an admin": (forwarding(DEAD, faults="{ at: 20s, delete_records: d-0, before: end }"),
                            {"missing_dead_lettered": 120}),
    "denied": (forwarding(DEAD + ", backoff: 1s", faults="{ at: 4950ms, acl: topic d, deny: write }"),
               {"missing_dead_lettered": 50, "waiting": 70}),
    "lost in a retry topic": (forwarding("fail.times: 1, retry_topics: [{ topic: d, delay: 30s }]", faults=LOSS),
                              {"once": 50, "missing_forwarded": 70}),
}


@pytest.mark.parametrize("case", FORWARDED)
def test_a_forwarded_record_is_kept_while_it_has_a_copy(case):
    scenario, expected = FORWARDED[case]
    counts = run(scenario)["delivery"]["g"]
    states = [key for key in counts if key in ("once", "twice", "waiting") or key.startswith("missing_")]
    assert {key: counts[key] for key in states if counts[key]} == expected


def test_review_fails_for_lost_dead_letters(tmp_path):
    design = tmp_path / "design.yaml"
    text = """name: identity
topics: { t: { config: { min.insync.replicas: 2 } }, d: { config: { min.insync.replicas: %d } } }
producers: { p: { topic: t, rate: 5/s } }
consumers: { g: { topics: [t], process: 2ms, on.failure: { fail: 30%%, then: dead_letter(d) } } }
"""
    for min_isr, status in (1, 1), (2, 0):
        design.write_text(text % min_isr)
        done = subprocess.run(["kafkasim", "review", design, "--seeds", "2"], capture_output=True, text=True)
        assert done.returncode == status, done.stdout + done.stderr


@pytest.mark.parametrize(("keys", "is_missing"), [
    ("commit: sync", False),
    ("commit: sync, deduplicate: id", False),
    ("commit: before", True),
])
def test_compaction_replaces_the_records_of_a_crashed_member(keys, is_missing):
    result, held, missing, never = measure(f"""name: identity
start: warm
duration: 40s
cluster: {{ config: {{ log.cleaner.backoff.ms: 1000 }} }}
topics: {{ t: {{ config: {{ cleanup.policy: compact, segment.ms: 1000 }} }} }}
producers: {{ p: {{ topic: t, rate: 20/s, key: uniform(5) }} }}
consumers: {{ g: {{ topics: [t], process: 60ms, {keys}, config: {{ session.timeout.ms: 15000 }} }} }}
timeline: [{{ at: 5s, crash: g, for: 1s }}]
""", "in_hand(g) at 4999ms", "missing(g)", "never_processed(g) at 35s")
    assert held > 0 and missing == never and (missing > 0) == is_missing
    assert any(problem["metric"] == "never_processed" for problem in result["problems"]) == is_missing
