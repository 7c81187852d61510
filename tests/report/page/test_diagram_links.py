"""The arrows and counts of the diagram in known situations. The program must be on the PATH."""

import json
import subprocess

import pytest

SCENARIO = """
name: links
start: warm
duration: 12s
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  p: { topic: t, rate: 50/s, config: { acks: %s } }
consumers:
  g: { topics: [t] }
timeline:
  - { at: 2s, %s }
"""

# The fault, acks, and the states of the links of the producer, broker 2, broker 3 and the consumer.
LINKS = [
    ("note: nothing", "all", "flow flow flow flow"),
    ("crash: broker 1", "all", "broken broken broken broken"),
    ("freeze: broker 3", "all", "waits idle broken waits"),
    ("freeze: broker 3", "1", "flow flow broken waits"),
    ("isolate: broker 1, except: clients", "1", "flow broken broken waits"),
    ("hold: Fetch request, from: broker 3", "all", "waits idle waits waits"),
    ("isolate: p", "all", "broken idle idle idle"),
    ("crash: p", "all", "none idle idle idle"),
    ("freeze: g/1", "all", "flow flow flow broken"),
]


def frames_of(scenario, folder, *options):
    """The frame that each step shows."""
    command = ["kafkasim", "run", scenario, "--out", folder / "out", *options]
    subprocess.run(command, capture_output=True, check=True)
    diagram = json.loads(next(folder.rglob("page.json")).read_text())["diagram"]
    return [diagram["frames"][step["frame"]] for step in diagram["steps"]]


def frame_after(fault, acks, folder):
    (folder / "links.yaml").write_text(SCENARIO % (acks, fault))
    return frames_of(folder / "links.yaml", folder)[1]


@pytest.mark.parametrize(("fault", "acks", "expected"), LINKS)
def test_links(fault, acks, expected, tmp_path):
    states = {link["client"]: link["state"] for link in frame_after(fault, acks, tmp_path)["links"]}
    assert [states.get(client, "none") for client in ("p", "broker 2", "broker 3", "g/1")] == expected.split()


def test_an_isolated_leader_has_its_own_side_and_the_only_copies(tmp_path):
    frame = frame_after("isolate: broker 1, except: clients", "1", tmp_path)
    assert [len(side) for side in frame["sides"]] == [3, 1]
    assert frame["sides"][1] == ["broker 1"]
    assert frame["lanes"][0]["replicas"][0]["only_here"] == pytest.approx(50 * (frame["t"] - 2), abs=1)


def test_single_and_aborted_records_are_no_lasting_flow(tmp_path):
    frames = frames_of("T03-zombie-fencing", tmp_path)
    for client in ("old", "careful/1"):  # each one writes or receives one record
        states = [link["state"] for frame in frames for link in frame["links"] if link["client"] == client]
        assert states.count("flow") == 1


def test_the_records_of_a_crashed_consumer_remain_without_a_commit(tmp_path):
    groups = [frame["groups"][0] for frame in frames_of("at-least-once", tmp_path, "--variant", "original")]
    # The consumer has received four records and processed two.
    assert [group["unread"] for group in groups if group["members"][0]["state"] == "crashed"] == [[2]]


def test_a_new_controller_restarts_the_session_timers(tmp_path):
    faults = "crash: broker 1 }\n  - { at: 3s, crash: controller"
    (tmp_path / "links.yaml").write_text(SCENARIO % ("all", faults) + "cluster: { controllers: 3 }\n")
    frames = [frame for frame in frames_of(tmp_path / "links.yaml", tmp_path) if frame["t"] > 3]
    starts = [frame["t"] - frame["brokers"][0]["silence"][0] for frame in frames if "silence" in frame["brokers"][0]]
    assert starts
    assert min(starts) > 3


def test_a_client_that_reaches_no_broker_is_isolated(tmp_path):
    frame = frame_after("partition: [[p], [broker 1, broker 2, broker 3]]", "all", tmp_path)
    assert frame["producers"][0]["state"] == "cut off"


def test_a_record_that_two_members_process_lowers_the_lag_once(tmp_path):
    (tmp_path / "slow.yaml").write_text("""
name: a poll takes longer than max.poll.interval.ms
duration: 400s
topics: { t: { preload: { records: 500 } } }
consumers:
  g: { topics: [t], members: 2, process: 700ms, commit: sync, config: { auto.offset.reset: earliest } }
""")
    frames_of(tmp_path / "slow.yaml", tmp_path)
    (group,) = json.loads(next(tmp_path.rglob("flow.json")).read_text())["clients"]
    # The first member needs 700 ms for each of the 500 records.
    assert max(t for t, _, in_log, *_ in group["waiting"] if in_log > 0) > 500 * 0.7
