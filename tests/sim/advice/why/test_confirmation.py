"""`why` calls a change a fix only if it holds for other targets of the fault, and in a run that reaches a new limit."""
import json
import subprocess

import pytest

BUSY_MEMBER = """\
name: x
start: warm
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, key: uniform(50) } }
consumers: { g: { topics: [t], members: 2, process: 5ms, config: { session.timeout.ms: 18000 } } }
timeline: [{ at: 3s, crash: g/2 }]
"""
HOT_PARTITION = """\
name: x
start: warm
duration: 30s
topics: { t: { partitions: 4 } }
producers:
  busy: { topic: t, rate: 40/s, partition: 1 }
  quiet: { topic: t, rate: 1/s, partition: 0 }
consumers: { g: { topics: [t], members: 2, process: 2ms } }
timeline: [{ at: 3s, slow: g/1, process: 100ms, for: 10s }]
"""
FULL_DISK = """\
name: x
start: warm
duration: 3min
cluster: { disk: { capacity: 100MB } }
topics: { t: { config: { retention.ms: -1 } }, small: {} }
producers:
  p: { topic: t, rate: 5/s, value.size: 200KB, payload: random }
  victim: { topic: small, rate: 1/s }
consumers: { g: { topics: [t] } }
"""
TWO_BROKERS = """\
name: x
start: warm
duration: 65s
topics: { t: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 20/s, key: uniform(100) } }
consumers: { g: { topics: [t] } }
timeline: [{ at: 10s, crash: broker 1, for: 50s }, { at: 30s, crash: broker 2, for: 15s }]
"""
LATE_CRASH = """\
name: x
start: warm
duration: 5min
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, config: { acks: 1 } } }
timeline: [{ at: 200s, freeze: followers of t-0, for: 3s }, { at: 201s, crash: leader of t-0, for: 20s }]
"""


def why(text, *arguments):
    return subprocess.run(["kafkasim", "why", "-", *arguments], input=text, capture_output=True, text=True,
                          check=True).stdout


def changes(text, *arguments):
    """Returns each change by the last key of its path and its value."""
    answer = json.loads(why(text, *arguments, "--json", "--seeds", "1"))
    return {change["set"].replace(".config.", " ").split(" ", 1)[-1]: change for change in answer["changes"]}


def test_a_setting_that_helps_in_part_gets_its_next_value_and_the_other_member():
    tested = changes(BUSY_MEMBER, "pause")
    assert tested["session.timeout.ms=10000"]["outcome"] == "no_help"
    assert (tested["session.timeout.ms=6000"]["outcome"], tested["session.timeout.ms=6000"]["other_targets"]) == (
        "saves", 1)


def test_a_change_that_only_moves_the_work_to_another_member_is_no_fix():
    change = changes(HOT_PARTITION)["consumers.g.members=4"]
    assert change["left"] < 1
    assert change["outcome"] == "no_help" and "g/2" in json.dumps(change["message"])


@pytest.mark.parametrize("question", [["failed", "--of", "p"], ["outage", "--of", "victim"]])
def test_a_larger_disk_only_postpones_a_full_one(question):
    answer = json.loads(why(FULL_DISK, *question, "--json", "--seeds", "1"))
    tested = {change["set"].split("=")[0]: change for change in answer["changes"]}
    assert (tested["cluster.disk.capacity"]["outcome"], tested["cluster.disk.capacity"]["duration_s"]) == (
        "postponed", 1800)
    assert tested["topics.t.config"]["outcome"] == "saves"


def test_a_change_that_weakens_a_guarantee_has_its_cost_in_the_short_answer():
    cost = changes(TWO_BROKERS)["acks=1"]["costs"][0]["text"]
    assert cost in " ".join(why(TWO_BROKERS, "--seeds", "1").split())


@pytest.mark.parametrize("text, question", [
    (TWO_BROKERS, []),
    (LATE_CRASH, ["outage", "--seeds", "0"]),  # a focused run lets the first change begin early
    (LATE_CRASH, ["lost", "--seeds", "0"]),  # another thread follows a record
], ids=["short", "long", "record"])
def test_the_answer_does_not_depend_on_the_number_of_threads(text, question):
    assert why(text, *question, "--all", "--jobs", "1") == why(text, *question, "--all", "--jobs", "5")
