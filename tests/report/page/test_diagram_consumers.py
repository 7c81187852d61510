"""The consumer's side of the diagram in known situations. The program must be on the PATH."""

import json
import subprocess

import pytest

SCENARIO = """
name: consumers
start: warm
duration: 20s
topics: { t: { partitions: %d } }
producers: { p: { topic: t, rate: %s } }
consumers: { g: { topics: [t], %s } }
timeline: [%s]
"""
FEW = "1/s, count: 8"
SHORT_SESSION = "config: { session.timeout.ms: 6000 }"


def page_of(folder, scenario, *options):
    if "\n" in scenario:
        (folder / "scenario.yaml").write_text(scenario)
        scenario = folder / "scenario.yaml"
    subprocess.run(["kafkasim", "run", scenario, "--out", folder / "out", *options], capture_output=True, check=True)
    return json.loads(next(folder.rglob("page.json")).read_text())


def groups_of(page, since=0):
    return [frame["groups"][0] for frame in page["diagram"]["frames"] if frame["t"] > since]


def arrivals_of(page):
    return [arrival for step in page["pictures"]["steps"] for arrival in step["arrivals"]]


def test_a_slow_member_has_polled_more_than_it_has_processed(tmp_path):
    page = page_of(tmp_path, SCENARIO % (1, "100/s", "members: 1", "{ at: 2s, slow: g/1, process: 50ms }"))
    frame = next(frame for frame in page["diagram"]["frames"] if frame["t"] > 15)
    (group,), (lane,) = frame["groups"], frame["lanes"]
    processed = max(replica["end"] for replica in lane["replicas"]) - group["unread"][0]
    assert group["committed"][0] <= processed < group["position"][0] < lane["watermark"]


@pytest.mark.parametrize(("fault", "expected"), [
    ("crash: g/1", ["down", "none"]),  # the coordinator notices after the session timeout
    ("freeze: g/1", ["position", "none"]),
    ("leave: g/1", ["none"]),
])
def test_the_owner_after_a_fault(fault, expected, tmp_path):
    page = page_of(tmp_path, SCENARIO % (1, "20/s", SHORT_SESSION, f"{{ at: 7s, {fault} }}"))
    groups = [frame["groups"][0] for frame in page["diagram"]["frames"] if 7.6 < frame["t"] < 20]
    owners = ["down" if "owner_down" in group else "none" if "unowned" in group else "position" for group in groups]
    assert list(dict.fromkeys(owners)) == expected
    for group, owner in zip(groups, owners, strict=True):
        assert (group["position"][0] is not None) == (owner == "position")
        assert group["committed"][0] > 0


def test_a_group_keeps_its_members_and_offsets_while_its_coordinator_moves(tmp_path):
    page = page_of(tmp_path, SCENARIO % (2, "20/s", "members: 2", "{ at: 7s, shutdown: coordinator of g }"))
    groups = groups_of(page, 7)
    assert {group["state"] for group in groups} == {"loading", "stable"}
    assert not any("removed" in member for group in groups for member in group["members"])
    assert not any("unowned" in group or None in group["committed"] for group in groups)


def test_equal_busy_members_have_equal_links(tmp_path):
    members = "members: 4, process: 20ms, config: { max.poll.records: 50 }"
    page = page_of(tmp_path, SCENARIO % (4, "400/s, key: uniform(1000)", members, ""))
    frames = [frame for frame in page["diagram"]["frames"] if 3 < frame["t"] < 20]
    assert {link["state"] for frame in frames for link in frame["links"] if link["kind"] == "consume"} == {"flow"}


@pytest.mark.parametrize(("variant", "late"), [("keyed", 0), ("in-turn", 13)])
def test_the_late_records_are_those_of_the_summary(variant, late, tmp_path):
    page = page_of(tmp_path, "order-is-per-partition", "--variant", variant)
    marks = [mark for *_, mark in arrivals_of(page)]
    assert (len(marks), marks.count("late")) == (30, late)
    assert groups_of(page)[-1].get("late", 0) == page["delivery"]["mail"]["out_of_key_order"] == late


def test_repeated_and_skipped_records_stand_where_they_occurred(tmp_path):
    timeline = """{ at: 2500ms, seek: g/1, to: 1 }, { at: 3500ms, pause: g/1 },
      { at: 5500ms, seek: g/1, to: 6 }, { at: 5700ms, resume: g/1 }"""
    page = page_of(tmp_path, SCENARIO % (1, FEW, "members: 1", timeline))
    arrivals = [f"{page['pictures']['boxes'][box][0]} {mark}".strip() for _, _, box, mark in arrivals_of(page)]
    assert arrivals == ["0", "1", "2", "1 redelivered", "2 redelivered", "3", "4 skipped", "5 skipped", "6", "7"]
    counts = [(group.get("redelivered", 0), group.get("skipped", 0)) for group in groups_of(page)]
    assert list(dict.fromkeys(counts)) == [(0, 0), (2, 0), (2, 2)]


def test_a_log_directory_stays_offline_after_the_repair(tmp_path):
    page = page_of(tmp_path, "S04-a-repaired-disk-stays-offline", "--variant", "kafka-3-6")
    offline = {frame["t"]: frame["brokers"][0].get("offline_dir", False) for frame in page["diagram"]["frames"]}
    assert {is_offline for t, is_offline in offline.items() if 10 < t < 45} == {True}
    assert {is_offline for t, is_offline in offline.items() if t < 5 or t > 60} == {False}


def test_the_card_of_a_producer_says_that_its_application_has_stopped(tmp_path):
    page = page_of(tmp_path, "two-producers-with-one-id", "--variant", "one-id")
    labels = {frame["t"]: frame["producers"][1].get("transaction") for frame in page["diagram"]["frames"]}
    assert {label for t, label in labels.items() if 21 < t < 80} == {"in initTransactions()"}
    assert not any("initTransactions" in label for t, label in labels.items() if t > 80.01)
