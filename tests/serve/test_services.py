"""`kafkasim test` with services, fixed addresses, terminals and signals."""

import concurrent.futures
import json
import os
import pathlib
import pty
import shlex
import signal
import socket
import subprocess
import sys
import time

import pytest
from served import kafkasim
from test_bugs import bugs, statuses

SERVICE = shlex.join([sys.executable, "-B", str(pathlib.Path(__file__).with_name("service.py"))])
EACH_ONCE = ["--jobs", "2", "--check", 'test "$(wc -l < $KAFKASIM_TMP/rows)" = 200']
AT_LEAST_ONCE = ["--jobs", "2", "--check", 'test "$(sort -u $KAFKASIM_TMP/rows | wc -l)" = 200']
# The service, the schedule, more options, the status of the schedule, and its bugs.
SERVICES = [
    ("pool", "kill-after-commit", AT_LEAST_ONCE, "bug", {("check-failed", True)}),
    ("stuck_relay", "rejected-records", ["--patience", "4s"], "bug", {("unfinished-worker", True)}),
    ("one_by_one", "lost-commit-response", EACH_ONCE, "ok", set()),
    ("sink", "kill-before-commit", EACH_ONCE, "bug", {("check-failed", True)}),
    ("sink", "kill-before-commit", AT_LEAST_ONCE, "ok", set()),
    ("sink", "kill-before-commit", [], "not_tested", set()),
    ("relay", "kill-before-commit", [], "ok", set()),
    ("forgetful_relay", "kill-during-work", [], "warning", {("redelivered", False)}),
    ("pausing_relay", "rejected-records", [], "ok", set()),
    ("relay", "kill-before-commit", ["--unique-records"], "bug", {("redelivered", True)}),
    ("relay", "rejected-records", [], "reported", set()),
    ("bulk_loader discards", "graceful-rebalance", [], "bug", {("unprocessed", True)}),
    ("bulk_loader", "graceful-rebalance", [], "ok", set()),
    ("buffering_relay", "kill-after-commit", [], "bug", {("missing", True)}),
    ("buffering_relay", "kill-after-commit", ["--check", f"{SERVICE} audit"], "bug", {("missing", True)}),
    ("early_commit_relay", "rejected-records", [], "bug", {("missing", True)}),
    ("merging_relay", "late-produce-response", [], "ok", set()),
    ("no_rewind", "kill-before-commit", [], "ok", set()),
    ("one_session", "forced-rebalance", ["--patience", "4s"], "bug", {("unfinished-worker", True)}),
    ("stops_in_batch", "sigterm-during-work", [], "bug", {("unprocessed", True)}),
    ("stops_in_batch", "kill-during-work", [], "ok", set()),
    ("low_commit", "baseline", [], "bug", {("low-commit", True)}),
    ("late_commit", "baseline", [], "bug", {("backward-commit", True)}),
    ("commits_ahead", "baseline", [], "bug", {("early-commit", True)}),
    ("short_flush", "kill-during-outage", ["--outage", "1s"], "bug", {("missing", True)}),
    ("relay", "kill-during-outage", ["--outage", "1s"], "ok", set()),
    ("gives_up", "exhausted-retries", ["--outage", "2s"], "bug", {("unfinished-send", True)}),
    ("relay", "exhausted-retries", ["--outage", "1s"], "ok", set()),
    ("restores_state", "kill-after-commit", [], "ok", set()),
    ("drops_batch", "rejected-commit", [], "bug", {("unprocessed", True)}),
    ("commits_each", "rejected-commit", [], "reported", set()),
    ("relay", "retriable-error", [], "ok", set()),
    ("own_offsets", "kill-during-work", EACH_ONCE, "bug", {("check-failed", True)}),
    ("own_offsets", "kill-during-work", AT_LEAST_ONCE, "ok", set()),
    ("stamping_filter", "kill-after-commit", [], "bug", {("missing", True)}),
    ("logging_relay", "kill-before-commit", [], "ok", set()),
    ("late_relay", "kill-after-commit", [], "bug", {("missing", True)}),
    ("summing_relay", "sigterm-during-work", ["--jobs", "2", "--check", "true"], "ok", set()),
    ("counting_relay header", "sigterm-during-work", [], "ok", set()),
    ("retrying_relay", "lost-produce-response", [], "ok", set()),
    ("retrying_relay", "lost-produce-response", ["--unique-records"], "bug", {("duplicated", True)}),
]


def run_service(folder, name, *options, feed="orders", status=None):
    words = ["--json", "--out", folder / "out", "--worker", f"{SERVICE} {name}; true", "--feed", feed, *options]
    return json.loads(kafkasim("test", *words, status=status).stdout)


def wait_for(condition):
    deadline = time.time() + 30
    while not condition():
        assert time.time() < deadline
        time.sleep(0.05)


def is_running(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().split()[2] != "Z"
    except OSError:
        return False


def test_the_verdicts_of_services(tmp_path):
    def verdict(number):
        name, schedule, options, _, _ = SERVICES[number]
        words = ["--json", "--out", tmp_path / str(number), "--worker", f"{SERVICE} {name}", "--feed", "orders"]
        report = json.loads(kafkasim("test", *words, "--only", schedule, *options, status=None).stdout)
        return statuses(report).get(schedule), bugs(report), report["exit_status"]

    with concurrent.futures.ThreadPoolExecutor(5) as threads:
        found = list(threads.map(verdict, range(len(SERVICES))))
    assert found == [(status, its, {"bug": 1, "not_tested": 2}.get(status, 0)) for *_, status, its in SERVICES]


@pytest.mark.parametrize(
    ("name", "schedule", "copies"),
    [("relay", "kill-before-commit", "redelivered"), ("retrying_relay", "lost-produce-response", "duplicated")],
)
def test_the_copies_of_an_at_least_once_service_are_a_note(tmp_path, name, schedule, copies):
    report = run_service(tmp_path, name, "--only", schedule, status=0)
    [fact] = report["schedules"][1]["expected"]
    logs = json.loads((tmp_path / "out" / "runs" / schedule / "result.json").read_text())["applications"]["worker"]
    assert (fact["id"], fact["count"]) == (copies, logs["stored"] + logs["extra_copies"] - 200)
    assert any(fact["evidence"] in note and schedule in note for note in report["notes"])
    assert "--unique-records" in " ".join((tmp_path / "out" / "junit.xml").read_text().split())


def findings(report):
    """The schedule and the bug of each finding, in the order of the verdict."""
    ranked = {bug["rank"]: (one["name"], bug) for one in report["schedules"] for bug in one["bugs"] if bug["rank"]}
    return [ranked[rank] for rank in sorted(ranked)]


def test_the_verdicts_of_services_that_only_write(tmp_path):
    schedules = ["rejected-records", "sigterm-during-work", "sigterm-after-command", "sigterm-during-retries"]
    only = [word for name in schedules for word in ("--only", name)]

    def verdict(kind):
        options = ["--json", "--out", tmp_path / kind, "--patience", "2s", "--worker", f"{SERVICE} gateway {kind}"]
        done = kafkasim("test", *options, *only, "--", *shlex.split(SERVICE), "caller", status=None)
        return json.loads(done.stdout)

    with concurrent.futures.ThreadPoolExecutor(3) as threads:
        waits, flushes, neither = threads.map(verdict, ["waits", "flushes", "neither"])
    assert [statuses(waits)[name] for name in schedules] == ["reported", "reported", "ok", "ok"]
    assert (bugs(waits), bugs(flushes)) == (set(), {("ignored-error", True)})
    assert bugs(neither) == {("ignored-error", True), ("missing", True)}
    # The timing decides how many schedules lose records, and thus which of the two findings is the first.
    [(name, bug)] = [finding for finding in findings(neither) if finding[1]["id"] == "missing"]
    assert (name, "flush" in bug["cure"], "SIGTERM" in bug["cure"]) == ("sigterm-after-command", True, True)


def test_a_record_that_the_first_poll_drops_has_its_place_and_its_cause(tmp_path):
    [(name, bug)] = findings(run_service(tmp_path, "warms_up", "--only", "sigterm-during-work", status=1))
    assert (name, bug["id"], bug["count"]) == ("baseline", "unprocessed", 1)
    assert ("first after a start" in bug["evidence"], "early poll()" in bug["cure"]) == (True, True)


def test_one_record_between_processed_ones_points_to_a_caught_error(tmp_path):
    [(_, bug)] = findings(run_service(tmp_path, "catches_error", "--only", "baseline", status=1))
    assert (bug["id"], bug["count"], "catch an error" in bug["cure"]) == ("unprocessed", 1, True)
    state = kafkasim("state", tmp_path / "out" / "runs" / "baseline", "--at", "2s", "--group", "g", "--json").stdout
    assert '"orders"' in state


def test_a_later_schedule_gives_the_cause_that_the_first_one_does_not_show(tmp_path):
    options = ["--only", "forced-rebalance", "--only", "kill-during-work", *EACH_ONCE]
    report = run_service(tmp_path, "rereading_sink", *options, status=1)
    [(name, bug)] = findings(report)
    assert (statuses(report)["forced-rebalance"], name, "seek()" in bug["cure"]) == ("bug", "kill-during-work", True)
    assert bug["cure"][:40] in " ".join(kafkasim("why", tmp_path / "out").stdout.split())


def test_a_worker_that_also_stalls_without_faults_gets_no_schedule(tmp_path):
    report = run_service(tmp_path, "hangs", "--patience", "1s", status=1)
    assert (statuses(report), bugs(report)) == ({"baseline": "bug"}, {("unfinished-worker", True)})
    assert findings(report)[0][1]["evidence"].endswith('"waiting for the database".')


def test_only_the_output_of_the_worker_is_quoted(tmp_path):
    # A line of the witness file that names no record makes kafkasim warn, and the check prints last.
    worker = f"echo started; echo nonsense >> $KAFKASIM_WITNESS; exec {SERVICE} stuck_relay 2> /dev/null"
    options = ["--only", "rejected-records", "--patience", "4s", "--feed", "orders", "--check", "echo checked"]
    options += ["--witness", tmp_path / "lines"]
    report = json.loads(kafkasim("test", "--json", "--out", tmp_path, "--worker", worker, *options, status=1).stdout)
    assert findings(report)[0][1]["evidence"].endswith('"started".')
    log = (tmp_path / "runs" / "rejected-records.log").read_text()
    assert all(word in log for word in ("warning", "started", "checked"))


def test_a_rejected_record_is_not_said_to_have_got_no_error(tmp_path):
    (tmp_path / "big").write_bytes(bytes(2_000_000))
    script = f"kcat -b $KAFKA_BOOTSTRAP_SERVERS -P -t t -X message.max.bytes=3000000 {tmp_path}/big; true"
    command = ["sh", "-c", script]
    text = kafkasim("serve", "--port", "0", "--out", tmp_path / "out", "--", *command).stdout
    assert ("MESSAGE_TOO_LARGE" in text, "nor an error" in text) == (True, False)


def test_a_run_that_stalls_after_an_assignment_is_repeated(tmp_path):
    options = ["--only", "kill-after-fetch", "--patience", "4s", *AT_LEAST_ONCE]
    report = run_service(tmp_path, f"stalls_once {tmp_path}", *options, status=0)
    assert any("kill-after-fetch.stalled.log" in note for note in report["notes"])
    assert (tmp_path / "stalled").exists()


def test_the_start_of_a_worker_is_no_idle_time(tmp_path):
    worker = f"test -e $KAFKASIM_TMP/rows && sleep 6; exec {SERVICE} sink"
    options = ["--only", "kill-after-commit", "--patience", "4s", "--feed", "orders", *AT_LEAST_ONCE]
    report = json.loads(kafkasim("test", "--json", "--out", tmp_path, "--worker", worker, *options).stdout)
    assert (statuses(report)["kill-after-commit"], report["notes"]) == ("ok", [])


def test_each_output_topic_is_rejected_alone(tmp_path):
    faulty = run_service(tmp_path, "unchecked_dead_letters", "--only", "rejected-topic", status=1)
    assert statuses(faulty)["rejected-topic-dead"] == "bug"
    assert statuses(faulty)["rejected-topic-invoices"] != "bug"
    run_service(tmp_path, "dead_letters", "--only", "rejected-topic", status=0)


def test_a_topic_that_is_written_without_input_is_not_judged(tmp_path):
    report = run_service(tmp_path, "reporting_relay", "--only", "rejected-topic", status=0)
    assert statuses(report).keys() == {"baseline", "rejected-topic-invoices"}


def test_a_counter_that_starts_again_proves_no_missing_record(tmp_path):
    run_service(tmp_path, "counting_relay", "--only", "sigterm-during-work", status=0)


def test_a_consumer_that_joins_no_group_gets_no_fault_of_a_rebalance(tmp_path):
    report = run_service(tmp_path, "assigning_sink", *AT_LEAST_ONCE, status=0)
    assert {"forced-rebalance", "rebalance-during-work"} <= {schedule["name"] for schedule in report["left_out"]}
    assert statuses(report)["coordinator-crash"] == "ok"
    assert "COORDINATOR_NOT_AVAILABLE" in (tmp_path / "out" / "rejected-commit.yaml").read_text()


def test_the_verdict_lists_the_schedules_that_are_left_out(tmp_path):
    report = run_service(tmp_path, "own_offsets", *AT_LEAST_ONCE, status=0)
    left_out = {schedule["name"] for schedule in report["left_out"]}
    assert {"kill-after-commit", "lost-produce-response"} <= left_out
    assert {"kill-after-fetch", "kill-during-work", "sigterm-during-work"} <= statuses(report).keys() - left_out


def test_a_pool_that_commits_after_its_work_is_told_about_the_order_of_its_commits(tmp_path):
    report = run_service(tmp_path, "overtaking_pool", "--only", "kill-during-work", status=1)
    assert {"a later record" in bug["cure"] for bug in report["schedules"][1]["bugs"]} == {True}


def test_why_plot_and_report_begin_with_the_failing_run(tmp_path):
    report = run_service(tmp_path, "stops_in_batch", "--only", "sigterm-during-work", status=1)
    bug, out = report["schedules"][1]["bugs"][0], tmp_path / "out"
    why = kafkasim("why", out).stdout
    assert bug["text"] in why.splitlines()[0]
    assert "SIGTERM" in why.split("sigterm-during-work")[-1]
    kafkasim("plot", out, "-o", tmp_path / "plot.svg")
    assert bug["text"] in (tmp_path / "plot.svg").read_text()
    kafkasim("report", out, "-o", tmp_path / "report.html")
    result = json.loads(kafkasim("run", out / "runs" / "sigterm-during-work", "--json", status=1).stdout)
    assert result["problems"][0]["metric"] == "unprocessed"
    assert result["real_groups"]["g"]["unprocessed"] == bug["count"]
    kafkasim("plot", out / "runs" / "sigterm-during-work", "--plot", "committed_lag", "-o", tmp_path / "lag.svg")


def test_a_relay_that_continues_after_an_abort_is_told_to_seek(tmp_path):
    report = run_service(tmp_path, "no_rewind", "--only", "rejected-records", status=1)
    assert {"seek" in bug["cure"] for bug in report["schedules"][1]["bugs"]} == {True}


def test_each_cure_of_a_consumer_that_seeks_too_far_names_the_seek(tmp_path):
    report = run_service(tmp_path, "seeking_sink", "--only", "kill-after-fetch", status=1)
    assert {"seek" in bug["cure"] for bug in report["schedules"][1]["bugs"]} == {True}


def test_equal_output_has_one_hash_in_any_order_of_topic_creation(tmp_path):
    def content_hash(name, *records):
        sends = [f"echo {value} | kcat -b $KAFKA_BOOTSTRAP_SERVERS -P -t {topic}" for topic, value in records]
        kafkasim("serve", "--port", "0", "--out", tmp_path / name, "--", "sh", "-c", " && ".join(sends))
        return json.loads((tmp_path / name / "result.json").read_text())["applications"]["app"]["content_hash"]

    first = content_hash("first", ("eu", "a"), ("us", "b"))
    assert content_hash("other-order", ("us", "b"), ("eu", "a")) == first
    assert content_hash("other-topics", ("us", "a"), ("eu", "b")) != first


def test_a_file_is_fed_and_the_worker_can_drain_behind_its_shell(tmp_path):
    (tmp_path / "input").write_bytes(b"\xef\xbb\xbfa\tone\r\n\r\ntwo words\r\nb\t\tthree")
    check = f"test -e $KAFKASIM_TMP/closed && LC_ALL=C sort $KAFKASIM_TMP/rows > {tmp_path}/rows"
    options = ["--only", "baseline", "--jobs", "2", "--check", check]
    run_service(tmp_path, "slow_exit", *options, feed=f"orders={tmp_path}/input", status=0)
    assert (tmp_path / "rows").read_bytes() == b"a|one\nb|\tthree\n|two words\n"


@pytest.mark.parametrize(
    "words",
    [
        ["--feed", "orders"],
        ["--worker", "true"],
        ["--worker", "true", "--feed", "two words"],
        ["--worker", "true", "--feed", "orders=missing.txt"],
        ["--worker", "true", "--feed", "orders=/dev/null"],
        ["--topic", "invoices:0", "--", "true"],
    ],
)
def test_bad_options_write_nothing(tmp_path, words):
    kafkasim("test", "--out", tmp_path / "out", *words, status=2)
    assert not (tmp_path / "out").exists()


def test_a_fixed_address(tmp_path):
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = 20_000 + probe.getsockname()[1] % 10_000  # the system does not choose ports in this range
    script = f"echo a | kcat -b 127.0.0.1:{port} -P -t t -X acks=1"
    words = ["--json", "--out", tmp_path, "--port", port, "--only", "lagging-followers", "--", "sh", "-c", script]
    assert bugs(json.loads(kafkasim("test", *words, status=1).stdout)) == {("lost", True)}


def test_a_prompt_for_a_password_fails_at_once(tmp_path):
    pid, terminal = pty.fork()
    if pid == 0:
        os.execvp("kafkasim", ["kafkasim", "test", "--out", str(tmp_path), "--", "sh", "-c", "read x < /dev/tty"])
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == 2
    os.close(terminal)
    assert "terminal" in json.loads((tmp_path / "result.json").read_text())["schedules"][0]["detail"]


@pytest.mark.skipif(sys.platform != "linux", reason="it reads /proc")
def test_all_processes_end_when_the_test_is_killed(tmp_path):
    pids = tmp_path / "pids"
    script = f"echo $$ $PPID >> {pids}; exec sleep 100"
    words = ["kafkasim", "test", "--jobs", "1", "--out", tmp_path / "out", "--worker", script, "--", "sh", "-c", script]
    with subprocess.Popen(words) as process:
        wait_for(lambda: pids.exists() and len(pids.read_text().split()) == 4)
        process.kill()
    wait_for(lambda: not any(map(is_running, pids.read_text().split())))


def test_an_interrupted_serve_exits_with_130(tmp_path):
    started = tmp_path / "started"
    command = ["sh", "-c", f"touch {started}; exec sleep 100"]
    with subprocess.Popen(["kafkasim", "serve", "--port", "0", "--", *command]) as run:
        wait_for(started.exists)
        run.send_signal(signal.SIGINT)
        assert run.wait(30) == 130
