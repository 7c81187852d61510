"""The outcomes of timeline entries, and the warnings of a run in each command. The program must be on the PATH."""

import json
import re
import subprocess
from pathlib import Path

import pytest

DEFAULTS = {
    "name": "test",
    "start": "warm",
    "duration": "30s",
    "topics": "{ t: { assignment: [[1, 2, 3]] } }",
    "producers": "{ p: { topic: t, rate: 10/s, config: { acks: 1 } } }",
    "consumers": "{ g: { topics: [t] } }",
}
TWO_PARTITIONS = {"topics": "{ t: { assignment: [[1, 2, 3], [2, 3, 1]] } }",
                  "producers": "{ p: { topic: t, rate: 10/s, partition: round_robin, config: { acks: 1 } } }"}
ONE_REPLICA = {"topics": "{ t: { assignment: [[1]] } }"}
IDLE_MEMBER = {"consumers": "{ g: { topics: [t], members: 2, static: true } }"}


@pytest.fixture(autouse=True)
def own_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(timeline="", expect=(), **keys):
    """Semicolons separate the entries of the timeline."""
    text = "".join(f"{key}: {value}\n" for key, value in (DEFAULTS | keys).items() if value is not None)
    if timeline:
        text += "timeline:\n" + "".join(f"  - {{ {entry} }}\n" for entry in timeline.split(";"))
    if expect:
        text += f"expect: {json.dumps(expect)}\n"
    Path("s.yaml").write_text(text)


def kafkasim(command, *words, status=0):
    done = subprocess.run(["kafkasim", command, "s.yaml", *words], capture_output=True, text=True, timeout=120)
    assert done.returncode == status, done.stderr + done.stdout[:1000]
    return done


def run(*words, status=0):
    return json.loads(kafkasim("run", "--json", *words, status=status).stdout)


def ids(*lines):
    """The message ids of some warnings or lines of the story, without their first word."""
    return [name.partition(".")[2] for line in lines for name in line["message_ids"]]


# The timeline, the outcome of its last entry, the reason in the run's only warning, and other keys.
OUTCOMES = [
    ("at: 2s, crash: broker 1, for: 5s", "applied", None, {}),
    ("at: 2s, crash: broker 1, for: 28s", "applied", None, {}),
    ("at: 2s, crash: broker 1; at: 15s, start: all brokers", "applied", None, {}),
    ("id: f, at: 2s, freeze: leader of t-0; at: 15s, thaw: f", "applied", None, {}),
    ("every: 10s, freeze: broker 3, for: 1s", "applied", None, {}),
    ("at: 2s, crash: g, for: 3s; at: 3s, slow: g, process: 5ms", "applied", None, {}),
    ("at: 2s, drop: Produce request, count: 1, for: 1min", "applied", None, {}),
    ("at: 2s, delete_group: g, gets: NON_EMPTY_GROUP", "applied", None, {}),
    ("at: 2s, crash: broker 1, for: 5s; at: 3s, crash: broker 1, for: 9s", "applied", "already-down", {}),
    ("at: 2s, freeze: broker 1, for: 2s; at: 3s, freeze: broker 1, for: 2s", "applied", "frozen", {}),
    ("at: 2s, crash: broker 1; at: 3s, crash: [broker 1, broker 2]", "applied", "already-down", {}),
    ("at: 2s, crash: leader of t-0; at: 15s, restart: leader of t-0", "applied", "other-machine", {}),
    ("at: 2s, expect: committed_lag(g) < 100 always", "applied", "form.until-entry", {}),
    ("every: 5s until 10s, crash: broker 1", "applied", "idle-runs", {}),
    ("at: 2s, crash: g/2", "applied", "no-partition", IDLE_MEMBER),
    ("at: 2s, crash: [broker 3, followers of t-0]", "applied", "empty-target", ONE_REPLICA),
    ("at: 2s, crash: leader of t-0; at: 15s, start: leader of t-0", "no_target", "empty-target", ONE_REPLICA),
    ("at: 2s, freeze: followers of t-0, for: 3s", "no_target", "empty-target", ONE_REPLICA),
    ("at: 2s, cut: broker 1, from: followers of t-0", "no_target", "empty-target", ONE_REPLICA),
    ("at: 2s, degrade: broker 1, to: followers of t-0, latency: 1s", "no_target", "empty-target", ONE_REPLICA),
    ("at: 2s, freeze: leader of t-0; at: 15s, thaw: leader of t-0", "no_effect", "not-frozen", {}),
    ("at: 2s, crash: leader of t-0; at: 4s, crash: leader of t-0", "no_effect", "already-down", {}),
    ("at: 2s, crash: controller; at: 9s, start: controller", "no_effect", "already-running",
     {"cluster": "{ controllers: 3 }"}),
    ("at: 2s, crash: broker 1; at: 4s, freeze: broker 1", "no_effect", "not-running", {}),
    ("at: 2s, crash: broker 1; at: 4s, slow_disk: broker 1, by: 9x", "no_effect", "not-running", {}),
    ("at: 2s, crash: broker 1; at: 4s, heal: all", "no_effect", "no-fault", {}),
    ("at: 2s, cut: broker 1, from: leader of t-0", "no_effect", "no-link", {}),
    ("at: 2s, hold: JoinGroup request, for: 5s", "no_effect", "no-message", {}),
    ("at: 2s, slow: g/2, process: 1s, for: 5s", "no_effect", "no-record", IDLE_MEMBER),
    ("at: 2s, pause: g/2", "no_effect", "nothing-assigned", IDLE_MEMBER),
    ("at: 2s, resume: g", "no_effect", "not-paused", {}),
    ("at: 2s, rate: p, to: 10/s", "applied", "same-value", {}),
    ("at: 2s, crash: p, for: 2s; at: 3s, rate: p, to: 99/s", "no_effect", "not-running", {}),
    ("at: 3s, rate: p, to: 99/s", "no_effect", "finished", {"producers": "{ p: { topic: t, rate: 9/s, count: 5 } }"}),
    ("at: 3s, start: p", "no_effect", "starting", {"producers": "{ p: { topic: t, rate: 9/s, start: 9s } }"}),
    ("at: 2s, seek: g/2, to: beginning", "no_effect", "no-partition", IDLE_MEMBER),
    ("at: 2s, crash: broker 3, for: 3s; lose_data: broker 3, to: 9999", "no_effect", "no-data", {}),
    ("at: 2s, fail_disk: broker 2, dir: t-0", "no_effect", "no-replica", ONE_REPLICA),
    ("at: 2s, delete_group: g", "no_effect", "result", {}),
    ("at: 24s, isolate: broker 1, for: 30s", "shortened", "cut-short", {}),
    ("at: 24s, isolate: broker 1", "shortened", "repaired", {}),
    ("at: 2s, freeze: g", "shortened", "repaired", {}),
    ("at: 30s, crash: p", "shortened", "at-the-end", {}),
    ("at: 4s, heal: all; at: 2s, isolate: broker 3, for: 9s", "shortened", "ended-early", {}),
    ("at: 20s, restart: broker 1, down: 20s", "shortened", "unfinished", {}),
    ("at: 2s, restart: all brokers, one_by_one: true, between: 20s", "shortened", "not-restarted", {}),
    ("every: 7s until 60s, send: p, records: 1", "shortened", "repeats", {}),
    ("at: 2s, crash: p; at: 3s, send: p, records: 1", "shortened", "unfinished", {}),
    ("at: 3s, crash: p, for: 1s; at: 2s, freeze: p, for: 9s", "shortened", "interrupted", {}),
    ("at: 3s, restart: p; at: 2s, rate: p, to: 20/s", "shortened", "interrupted", {}),
    ("at: 3s, start: broker 2; at: 2s, crash: followers of t-0, for: 9s", "shortened", "interrupted", {}),
    ("wait: 60s", "shortened", "unfinished", {}),
    ("when: committed_lag(g) > 1000, crash: broker 1", "never_ran", "never-met", {}),
    ("when: committed_lag(g) > 1000, crash: broker 1; wait: 1s; start: broker 1", "never_ran", "never-met", {}),
]


@pytest.mark.parametrize(("timeline", "outcome", "reason", "keys"), OUTCOMES)
@pytest.mark.sampled(4)
def test_an_entry_has_one_outcome(timeline, outcome, reason, keys):
    write(timeline, **keys)
    result = run()
    assert result["timeline"][-1]["outcome"] == outcome
    assert [reason in ids(warning) for warning in result["warnings"]] == ([True] if reason else [])
    if outcome in ("no_target", "no_effect"):
        assert reason in ids(*result["story"])
        write(timeline.rpartition(";")[0], **keys)
        without = run()
        assert (without["records"], without["delivery"]) == (result["records"], result["delivery"])


def test_a_check_of_a_call_that_never_ran_fails():
    write("wait: 60s; send: p, records: 1, gets: ok")
    assert [(check["holds"], check["at_s"]) for check in run(status=1)["expectations"]] == [(False, None)]


@pytest.mark.parametrize(("producer", "reason", "is_predicted"), [
    ("topic: t", "no-rate", True),
    ("topic: t, rate: 1/s, start: 40s", "late-start", True),
    ("topic: t, rate: 1/s, start: manual", "producer.silent", False),
    ("topic: t, rate: 1/s, count: 100", "producer.count", False),
    ("topic: u, rate: 1/s", "group.no-producer", False),
])
def test_missing_records_get_a_warning(producer, reason, is_predicted):
    write(producers=f"{{ p: {{ {producer} }} }}", topics="{ t: {}, u: {} }")
    [warning] = run()["warnings"]
    assert reason in ids(warning)
    assert (warning["text"] in kafkasim("check").stderr) == is_predicted


LOSS = "at: 8s, freeze: followers of t-0, for: 3s; id: f, at: 10s, crash: broker 1"
FREEZE = "id: f, at: 10s, freeze: broker 1, for: 6s"
SLOW = "at: 5s, slow: g, process: 200ms"
IMPATIENT = {
    "producers": "{ p: { topic: t, rate: 10/s, config: { request.timeout.ms: 1000, delivery.timeout.ms: 3000 } } }"}
# Half of the traffic passes for 8 s. A record waits up to 2 s from send(), and up to 4 s from its due time.
NARROW = "id: f, at: 1s, degrade: p, bandwidth: 1MB/s, for: 8s"
SMALL_BUFFER = {"duration": "12s",
                "producers": "{ p: { topic: t, rate: 100/s, value.size: 20KB, config: { buffer.memory: 2000000 } } }"}
TWO_DOWN = "at: 5s, crash: [broker 2, broker 3]"

# The timeline, an expectation that is true as written, the suggested form, and other keys.
OWN_HARM = [
    (LOSS, "lost(p) == 0 after f", "lost(p) == 0", {}),
    (LOSS, "lost()<1 during f", "lost() <1", {}),
    (FREEZE, "latency(p, max) < 100ms during f", "latency(p, max) < 100ms after f", TWO_PARTITIONS),
    (FREEZE, "first_delivery(g, p99) < 1s from 5s to 15s", "first_delivery(g, p99) < 1s after 5s", {}),
    (FREEZE, "latency(p, p50) < 100ms always", "latency(p, max) < 100ms", {}),
    (FREEZE, "latency(p, p99) > 1s always", "latency(p, min) > 1s", {}),
    (FREEZE, "throughput(g) >= 9/s from 5s to 25s", "throughput(g) >= 9/s from 10100ms to 11100ms", {}),
    (FREEZE, "failed() == 0 from 9s to 12s", "failed() == 0 after 9s", IMPATIENT),
    (FREEZE, "latency(p, p99) < 50ms before 15s", "latency(p, p99) < 50ms", {}),
    (TWO_DOWN, "count(isr(t)) >= 2 always", "count(isr(t-0)) >= 2 always", TWO_PARTITIONS),
    (TWO_DOWN, "count(isr(t-0)) == 3", "count(isr(t-0)) == 3 at 30s", {}),
    (TWO_DOWN + ", for: 12s", "count(isr(t-0)) >= 2", "count(isr(t-0)) >= 2 always", {}),
    ("at: 5s, crash: broker 1, for: 15s", "isr(t-0) != none always", "count(isr(t-0)) > 0 always", ONE_REPLICA),
    ("at: 5s, crash: broker 1, for: 15s", "total(isr(t-0) == none) < 1s", "total(count(isr(t-0)) == 0) < 1s",
     ONE_REPLICA),
    ("", "assignment(g/2) != none", "count(assignment(g/2)) > 0", IDLE_MEMBER),
    (SLOW, "committed_lag(g) < 100", "max(committed_lag(g)) < 100", {}),
    (SLOW, "committed_lag(g, t-0) < 100", "max(committed_lag(g, t-0)) < 100", {}),
    (SLOW, "unread(g) < 10", "max(unread(g)) < 10", {}),
    (SLOW, "committed_time_lag(g) < 8s", "max(committed_time_lag(g)) < 8s", {}),
    (SLOW, "committed_lag(g) == 0", "lag(g) <= 11 at 30s", {}),
    (NARROW, "latency(p, max) < 3500ms", "overdue(p) < 1s", SMALL_BUFFER),
    (NARROW, "latency(p, p99) < 3500ms after f", "overdue(p) < 1s", SMALL_BUFFER),
    (NARROW, "end_to_end(g, p99) < 3500ms", "overdue(p) < 1s", SMALL_BUFFER),
    (NARROW, "time_to_processed(g, max) < 3500ms", "overdue(p) < 1s", SMALL_BUFFER),
]
OTHER_HARM = [
    ("at: 5s, crash: broker 1, for: 9s", "lost() == 0", "lost_unacked() == 0", IMPATIENT),
    (SLOW, "delivered(g) >= acked()", "lag(g) <= 11 at 30s", {}),
    (FREEZE, "gap(p) < 1s", "partition_gap(p) < 1s", TWO_PARTITIONS),
    ("at: 5s, crash: broker 1", "failed() == 0", "partition_gap(p) < 1s", ONE_REPLICA),
    ("at: 0s, acl: topic t, deny: write", "lost(p) == 0", "acked(p) > 0", {}),
    (SLOW, "latency(p, p99) < 1s", "first_delivery(g, p99) < 1s", {}),
    (SLOW, "reordered() == 0", "out_of_order(g, producer) == 0", TWO_PARTITIONS),
    ("", "lost() == 0", "before_start(g) == 0", {"consumers": "{ g: { topics: [t], start: 9s } }"}),
    ("at: 9s, crash: g, for: 1s", "duplicated() == 0", "processed_again(g) == 0", {}),
    ("at: 5s, pause: g; at: 9s, seek: g, to: end; resume: g", "lost() == 0", "skipped(g) == 0", {}),
]


@pytest.mark.parametrize("lines", [
    ["latency(p, max) < 4500ms", "time_to_processed(g, max) < 4500ms", "latency(p, p25) < 3s"],
    ["latency(p, max) < 3s", "overdue(p) < 4s"],
])
def test_a_latency_passes_if_it_holds_from_the_due_time_or_the_wait_is_accepted(lines):
    write(NARROW, lines, **SMALL_BUFFER)
    run()


@pytest.mark.parametrize(("timeline", "line", "suggestion", "keys"), OWN_HARM)
@pytest.mark.sampled(4)
def test_a_line_that_misses_its_own_harm_fails(timeline, line, suggestion, keys):
    write(timeline, [line], **keys)
    result = run(status=1)
    [missed] = result["expectations"]
    assert (missed["holds"], missed["suggestion"], result["warnings"]) == (False, suggestion, [])
    write(timeline, [suggestion], **keys)
    [meant] = run(status=1)["expectations"]
    assert "reason" not in meant
    assert meant["value"].split()[0] == missed["value"].split()[0] or line.startswith("count(isr(t))")


@pytest.mark.parametrize(("timeline", "line", "suggestion", "keys"), OTHER_HARM)
@pytest.mark.sampled(4)
def test_a_true_line_on_another_count_gets_a_warning(timeline, line, suggestion, keys):
    write(timeline, [line], **keys)
    assert [warning["suggestion"] for warning in run()["warnings"]] == [suggestion]
    write(timeline, [suggestion], **keys)
    assert run(status=1)["warnings"] == []


@pytest.mark.parametrize(("timeline", "lines", "verdicts"), [
    (SLOW, ["committed_lag(g) < 100", "max(committed_lag(g)) < 100"], [False, False]),
    (SLOW, ["committed_lag(g) > 0 at the end"], [False]),
    ("", ["throughput(g) > 1/s always"], [False]),
    ("", ["produce_mb_per_s() >= 0 always", "bottleneck() == disk never"], [False, False]),
    ("", ["out_of_order(g, key) == 0", "reordered(p, key) == 0", "split_keys(p) == 0"], [False, False, False]),
    ("", ["throughput(g) > 1/s ever", "latency(p, p50) < 1s always"], [True, True]),
    ("", [{"any": ["count(isr(t)) == 1", "lost() > 0"]}], [False]),
    ("", [{"any": ["count(isr(t)) == 1", "lost() == 0"]}], [True]),
    ("at: 2s, expect: count(isr(t)) == 1", [], [False]),
    (SLOW + "; at: 2s, expect: lag(g) < 50 always", [], [False]),
    (SLOW + "; at: 2s, expect: lag(g) < 50 before 2s", [], [True]),
])
def test_each_line_has_its_own_verdict(timeline, lines, verdicts):
    write(timeline, lines)
    assert [check["holds"] for check in run(status=0 if all(verdicts) else 1)["expectations"]] == verdicts


@pytest.mark.parametrize(("lines", "verdicts"), [
    (["never_processed(g) == 0"], [False]),
    (["never_processed(g) > 0 never"], [False]),
    (["never_processed(g) == 0 at the end"], [False]),
    (["never_processed(g) <= 2"], [True]),
    (["never_processed(g) == 0", "given_up(g) == 2"], [True, True]),
    (["never_processed(g) == 0", "missing(g) < 5"], [True, True]),
    (["skipped(g) == 0", "lost(p) == 0"], [True, True]),
])
def test_a_record_that_is_skipped_after_a_failure_is_never_processed(lines, verdicts):
    failure = "on.failure: { fail.offsets: { t-0: [100, 101] }, retries: 1, then: skip }"
    write("", lines, consumers=f"{{ g: {{ topics: [t], {failure} }} }}")
    assert [check["holds"] for check in run(status=0 if all(verdicts) else 1)["expectations"]] == verdicts


@pytest.mark.parametrize(("command", "status"), [
    ("run", 1),
    ("run --quiet", 1),
    ("run --seeds 2", 1),
    ("run --table csv", 1),
    ("sweep --seeds 2 -o out", 1),
    ("why 1 --seeds 1", 0),
])
def test_each_command_fails_the_line_and_has_both_forms(command, status):
    write(SLOW, ["committed_lag(g) < 100"])
    done = kafkasim(*command.split(), status=status)
    text = " ".join((done.stdout + done.stderr).split())
    assert "'max(committed_lag(g)) < 100'" in text and "'committed_lag(g) < 100 at the end'" in text


SKIPPING = {"topics": "{ t: {}, u: {} }", "consumers": "{ g: { topics: [t], on.failure: { fail: 10%, then: skip } } }",
            "pipelines": "{ x: { from: t, to: u, group: g } }"}


@pytest.mark.parametrize(("line", "keys"), [
    ("disk_busy(broker 1) < 50% during f", {}),
    ("link_busy(broker 1) < 50% at 5s", {}),
    ("produce_mb_per_s() < 5 before f", {}),
    ("bottleneck() == none after f", {}),
    ("blocked(p, max) < 1s from 1s to 2s", {}),
    ("latency(p, network, max) < 1s after f", {}),
    ("committed_time_lag(g) - latency(p, max) < 1min during f", {}),
    ("max(committed_time_lag(g) - latency(p, max)) < 1min during f", {}),
    ("time(acked(p) > 0) < 1s after f", {}),
    ("elapsed(f, leader(t-0) == 2) < 1min before 3s", {}),
    ("effects(x, missing) == 0 after f", SKIPPING),
    ("anomalies(G1c) == 0", {}),
    ("lsot != 0", {}),
])
def test_a_line_that_cannot_check_what_it_says_is_an_error(line, keys):
    write("id: f, at: 2s, crash: broker 1, for: 5s", [line], **keys)
    assert f"s.yaml:{len(DEFAULTS | keys) + 3}:" in kafkasim("run", status=2).stderr
    if (unscoped := re.split(" (during|at|before|after|from) ", line)[0]) != line:
        write("id: f, at: 2s, crash: broker 1, for: 5s", [unscoped], **keys)
        kafkasim("check")


def test_the_timeline_cannot_check_the_end():
    write("at: 2s, expect: committed_lag(g) == 0 at the end")
    assert "top-level" in kafkasim("check", status=2).stderr


@pytest.mark.parametrize(("timeline", "lines"), [
    ("", ["lost() == 0", "duplicated() == 0", "reordered() == 0", "committed_lag(g) == 0", "committed_lag(g) < 100",
          "not offline(t-0)"]),
    (LOSS, ["lost(p) == 0 after f", "lost(p) > 0"]),
    ("", ["committed_time_lag(g) < 1h", "committed_lag(g, t-0) < 1000", "first_delivery(g, max) < 1s"]),
    (LOSS, ["lost(p) == 0 before 5s"]),
    (FREEZE, ["latency(p, max) < 100ms from 2s to 9s", "gap(p) < 7s always"]),
    (SLOW, ["committed_lag(g) == 0", "max(committed_lag(g)) > 100"]),
    (SLOW, ["committed_lag(g) < 100", "max(committed_lag(g)) < 5000"]),
    (SLOW, ["committed_lag(g) == 0 at the end", "unread(g) < 10 at the end", "delivered(g) >= acked() at the end"]),
    (TWO_DOWN + ", for: 12s", ["count(isr(t-0)) >= 2 at the end"]),
    (FREEZE, ["throughput(p) > 5/s after 5s", "gap(p) < 7s"]),
    (TWO_DOWN + ", for: 12s", ["count(isr(t-0)) == 3"]),
    (FREEZE, [f"{line} {scope}" for scope in ("after 5s", "from 5s to 25s")  # a count promises no rate
              for count in ("acked()", "acked(p)", "delivered(g)", "processed(g)")
              for line in (f"{count} > 0", f"0 < {count}", f"{count} != 0", f"not {count} == 0")]),
])
def test_an_expectation_that_hides_nothing_gets_no_warning(timeline, lines):
    write(timeline, lines)
    assert run()["warnings"] == []


STEPS = "rate: [{ for: 22h, rate: 2/s }, { for: 2h, rate: 20/s }]"


@pytest.mark.parametrize(("producer", "keys", "warns"), [
    (STEPS, {}, True),
    (STEPS + ", instances: 2", {}, True),
    (STEPS, {"recovery": "{ wait: 1min }"}, True),
    (STEPS, {"duration": "10s"}, False),
    (STEPS + ", stop: 10s", {}, False),
    (STEPS + ", count: 10", {}, False),
    ("rate: [{ for: 20s, rate: 2/s }, { for: 40s, rate: 5/s }]", {}, False),
    ("rate: [{ for: 20s, rate: 2/s }, { for: 41s, rate: 5/s }]", {}, True),
])
def test_a_run_that_ends_before_the_steps_of_a_rate_warns_unless_the_file_says_so(producer, keys, warns):
    write(**{"duration": None, "producers": f"{{ p: {{ topic: t, {producer} }} }}"} | keys)
    assert ids(*run()["warnings"]) == (["producer.steps"] if warns else [])


@pytest.mark.parametrize(("command", "stream"), [
    ("run", "stdout"),
    ("run --seeds 2", "stdout"),
    ("run --focus", "stdout"),
    ("run --quiet", "stderr"),
    ("run --quiet --seeds 2", "stderr"),
    ("check", "stderr"),
    ("state --at 1s", "stderr"),
    ("why", "stderr"),
    ("report -o r.html", "stderr"),
    ("sweep --seeds 2 --vary producers.p.rate=1/s,2/s -o out", "stderr"),
])
def test_each_form_of_output_has_the_warning_once(command, stream):
    write("at: 29s, freeze: broker 3, for: 5s")
    [warning] = run()["warnings"]
    done = kafkasim(*command.split())
    counts = {name: " ".join(getattr(done, name).split()).count(warning["text"]) for name in ("stdout", "stderr")}
    assert counts == {"stdout": 0, "stderr": 0} | {stream: 1}


def test_the_report_has_the_warning_and_a_picture_name_gets_one():
    write("at: 2s, thaw: broker 1")
    assert "plot" in kafkasim("run", "-o", "out.png").stderr
    assert json.loads(Path("out.png/page.json").read_text())["warnings"] == [run()["warnings"][0]["text"]]


def test_a_variant_that_replaces_the_expectations_gets_a_warning():
    write(expect=["lost() == 9"], variants="{ a: { expect: [lost() == 0] } }")
    assert "s.yaml:7:" in kafkasim("check").stderr


def test_an_unread_expectation_of_a_variant_gets_a_warning():
    write(variants="{ a: {}, b: { expect: { ordered: true } } }")
    assert "'ordered'" in kafkasim("check").stderr
