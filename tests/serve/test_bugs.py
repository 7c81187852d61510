"""`kafkasim test` with confluent-kafka and kcat. Under tests/soak, the correct programs meet every schedule."""

import json
import os
import shlex
import signal
import subprocess
import sys
import time
from xml.etree import ElementTree

import pytest
from examples import BUGS, CLUSTER, check_examples, run_example
from served import EXAMPLES, kafkasim

PYTHON = [sys.executable, "-B", str(EXAMPLES / "bugs" / "bugs.py")]
SOAK = os.environ.get("KAFKASIM_SEED", "0") != "0"
KCAT = "kcat -b $KAFKA_BOOTSTRAP_SERVERS -q"
SAFE = f"{KCAT} -P -t news -X enable.idempotence=true"
READ = f"sleep 0.5; {KCAT} -X auto.offset.reset=earliest -e -G"
UNSAFE = f"{KCAT} -P -t news"
FIVE_STORED = f'test "$({KCAT} -C -t news -e | wc -l)" = 5'
REJECTED, LOST_RESPONSE = ["--only", "rejected-records"], ["--only", "lost-produce-response"]
NO_COMMITS = f"{READ} g -X enable.auto.offset.store=false news"


def run_test(folder, script, *options, status):
    done = kafkasim("test", "--json", "--out", folder / "out", *options, "--", "sh", "-c", script, status=status)
    return json.loads(done.stdout)


def statuses(report):
    return {one["name"]: one["status"] for one in report["schedules"]}


def bugs(report):
    return {(bug["id"], bug["proven"]) for one in report["schedules"] for bug in one["bugs"]}


def test_each_bug_is_found_and_no_correct_version_is_accused(tmp_path):
    faulty = [(name, "faulty", False) for name in BUGS]
    check_examples(tmp_path, PYTHON, faulty + [(name, "correct", SOAK) for name in BUGS], at_once=8)


@pytest.mark.parametrize("name", ["weak_acks", "early_commit"])
def test_the_printed_command_repeats_the_bug(tmp_path, name):
    report = run_example(tmp_path, PYTHON, name, "faulty", "--only", BUGS[name][1])
    assert json.loads((tmp_path / "result.json").read_text()) == report
    suite = ElementTree.parse(tmp_path / "junit.xml").getroot()[0]
    assert [case.get("name") for case in suite if case.find("failure") is not None] == [BUGS[name][1]]
    again = json.loads(kafkasim("test", "--json", *shlex.split(report["schedules"][1]["repeat"])[2:], status=1).stdout)
    assert (statuses(again), bugs(again)) == (statuses(report), bugs(report))
    assert (tmp_path / "runs" / BUGS[name][1] / "journal").exists()


def test_a_schedule_is_a_scenario_for_serve(tmp_path):
    report = run_example(tmp_path, PYTHON, "weak_acks", "faulty", "--only", "lagging-followers")
    words = [report["schedules"][1]["scenario"], "--json", "--", *PYTHON, "weak_acks", "faulty"]
    checks = json.loads(kafkasim("serve", *words, status=1).stdout)["expectations"]
    assert "lost(app) == 0" in [check["text"] for check in checks if not check["holds"]]


@pytest.mark.parametrize(
    ("script", "options", "status", "found"),
    [
        ("exit 3", [], 2, set()),
        ("true", [], 2, set()),
        ("true", ["--records", "1"], 1, {("missing", True)}),
        (f"seq 5 | {SAFE}", ["--records", "6", "--only", "baseline"], 1, {("missing", True)}),
        # The failover ends after the command, and the topic has a new name in each run.
        (f"echo a | {KCAT} -P -t t$$ -X acks=1", ["--only", "lagging-followers"], 1, {("lost", True)}),
        (f"echo a | {KCAT} -P -t t -X acks=1", ["--only", "lagging-followers", "--ignore", "lost"], 0, set()),
        (f"printf 'a\\nb\\na\\n' | {SAFE}", ["--only", "baseline", "--unique-records"], 1, {("resent", True)}),
        (f"seq 5 | {SAFE}", ["--only", "baseline", "--worker", NO_COMMITS], 0, set()),
        (f"yes | head -50 | {SAFE}", ["--only", "lost-produce-response"], 0, set()),
        (f"seq 5 | {SAFE}; true", ["--only", "rejected-records"], 1, {("ignored-error", True)}),
        (f"seq 5 | {SAFE}", ["--only", "rejected-records"], 0, set()),
        (f"seq 5 | {SAFE}", ["--only", "long-outage", "--timeout", "2s"], 4, set()),
        (f"seq 5 | {SAFE}", [*REJECTED, "--strict"], 1, {("failed", True)}),
        (f"seq 5 | {SAFE} || kill -SEGV $$", REJECTED, 1, {("crashed", True)}),
        (f"seq 5 | {SAFE} || sleep 100", [*REJECTED, "--patience", "1s", "--outage", "1s"], 1, {("hang", True)}),
        (f"seq 5 | {SAFE}", [*REJECTED, "--check", FIVE_STORED], 0, {("check-failed", False)}),
        (f"seq 5 | {SAFE}", [*LOST_RESPONSE, "--check", FIVE_STORED], 0, set()),
        (f"seq 5 | {SAFE}", ["--check", "false"], 1, {("check-failed", True)}),
        # The command's own assertion fails after all its records are acknowledged.
        (f"seq 5 | {UNSAFE}; {FIVE_STORED}", [*LOST_RESPONSE, "--ignore", "duplicated"], 0, {("failed", False)}),
        (f"seq 5 | {SAFE}", ["--patience", "1s", "--worker", f"{KCAT} -L; sleep 9"], 2, set()),
    ],
)
def test_exit_status(tmp_path, script, options, status, found):
    assert bugs(run_test(tmp_path, script, *options, status=status)) == found


def test_each_equal_copy_counts_if_the_records_differ_without_faults(tmp_path):
    after_failure = f"until echo retry | {SAFE}; do :; done; for copy in 1 2 3; do echo a | {SAFE}; done"
    report = run_test(tmp_path, f"echo a | {SAFE} || {{ {after_failure}; }}", *REJECTED, status=1)
    assert [(bug["id"], bug["count"]) for bug in report["schedules"][1]["bugs"]] == [("resent", 2)]


def test_two_groups_with_one_client_id_are_not_accused(tmp_path):
    script = f"seq 5 | {SAFE}; ({READ} a news) & ({READ} b news); wait"
    report = run_test(tmp_path, script, "--only", "lost-commit-response", "--only", "kill-after-commit", status=0)
    assert not bugs(report)
    assert statuses(report) == {"baseline": "ok", "lost-commit-response": "ok", "kill-after-commit": "not_tested"}


@pytest.mark.skipif(not SOAK, reason="it waits for 11 s")
def test_a_worker_that_restarts_slowly_is_not_accused(tmp_path):
    mark = '"$KAFKASIM_WITNESS.started"'
    worker = f"test -e {mark} && sleep 11; touch {mark}; exec {shlex.join(PYTHON)} early_commit correct"
    options = ["--json", "--out", tmp_path, "--only", "kill-after-commit", "--worker", worker]
    report = json.loads(kafkasim("test", CLUSTER, *options, "--", *PYTHON, "weak_acks", "correct").stdout)
    assert statuses(report) == {"baseline": "ok", "kill-after-commit": "ok"}


def test_every_schedule_has_an_effect_on_a_relay(tmp_path):
    report = run_example(tmp_path, PYTHON, "relay", "correct", "--outage", "1s", "--jobs", "4")
    assert len(report["schedules"]) == 24
    assert set(statuses(report).values()) <= {"ok", "reported"}


def test_a_fault_that_finds_no_target_is_not_tested(tmp_path):
    (tmp_path / "one.yaml").write_text("name: one replica\ntopics: { news: { replication.factor: 1 } }\n")
    only = ["--only", "too-few-replicas", "--only", "forced-rebalance"]
    report = run_test(tmp_path, f"seq 5 | {SAFE}", tmp_path / "one.yaml", *only, status=2)
    assert statuses(report) == {"baseline": "ok", "too-few-replicas": "not_tested", "forced-rebalance": "not_tested"}


def test_a_command_that_cannot_run_twice_at_once_runs_alone(tmp_path):
    lock = shlex.quote(str(tmp_path / "lock"))
    script = f"mkdir {lock} || exit 1; seq 5 | {SAFE}; sleep 0.5; rmdir {lock}"
    report = run_test(tmp_path, script, "--only", "lost-produce-response", "--only", "too-few-replicas", status=0)
    assert set(statuses(report).values()) == {"ok"}


def test_no_file_of_the_user_is_replaced(tmp_path):
    script, options = f"seq 5 | {SAFE}", ["--only", "baseline"]
    run_test(tmp_path, script, *options, status=0)
    schedule, copy = tmp_path / "out" / "baseline.yaml", tmp_path / "out" / "mine.yaml"
    edited = schedule.read_text() + "seed: 2\n"
    copy.write_text(edited)
    run_test(tmp_path, script, *options, status=0)
    schedule.write_text(edited)
    (tmp_path / "result.json").write_text("mine")
    for out in (tmp_path / "out", tmp_path):
        kafkasim("test", "--out", out, "--", "true", status=2)
    assert (schedule.read_text(), copy.read_text(), (tmp_path / "result.json").read_text()) == (edited, edited, "mine")


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux lets a process adopt orphans")
def test_ctrl_c_leaves_no_process(tmp_path):
    pids = tmp_path / "pids"
    stubborn = f"sh -c 'trap \"\" TERM INT; echo $$ >> {pids}; exec sleep 100'"
    words = ["kafkasim", "test", "--jobs", "2", "--out", tmp_path / "out", "--worker", stubborn]
    with subprocess.Popen([*words, "--", "sh", "-c", f"setsid {stubborn} & {stubborn}"]) as process:
        while not pids.exists() or len(pids.read_text().split()) < 6:
            assert process.poll() is None
            time.sleep(0.05)
        process.send_signal(signal.SIGINT)
        assert process.wait(30) == 130
    assert [pid for pid in pids.read_text().split() if os.path.exists(f"/proc/{pid}")] == []
