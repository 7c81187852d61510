"""Checks `kafkasim review --fix`: its changes meet the goals, each one is needed, and it says what it cannot meet."""
import json
import shlex

import pytest
from test_review import SAFE, STANDARD, WORKERS, Folder, options

MIN_ISR_1 = "orders.min.insync.replicas=1"
PIPELINE = ("pipelines.copy={ from: orders, to: out, process: 200ms, instances: 3, delivery: at_most_once, "
            "config: { session.timeout.ms: 10000 } }")


@pytest.fixture
def folder(tmp_path):
    return Folder(tmp_path)


def design(*faults, goals="{}"):
    """Returns a scenario with only these standard faults, which saves time."""
    removed = ", ".join(f"{name}: null" for name in STANDARD if name not in faults)
    return f"{SAFE}review:\n  goals: {goals}\n  faults: {{ {removed} }}\n"


def fix_of(folder, text, *sets, more=()):
    return folder.review(*sets, text=text, more=["--fix", *more])["fix"]


def keys(fix):
    return {change["set"].split("=")[0] for change in fix["changes"]}


@pytest.mark.parametrize(("faults", "sets", "settings"), [
    (["clients-only", "last-copy"], ["acks=1", MIN_ISR_1], ["acks", "min.insync.replicas"]),
    (["dropped-acks"], ["enable.idempotence=false"], ["enable.idempotence"]),
    (["broker-gone", "last-copy"], ["orders.min.insync.replicas=3"], ["min.insync.replicas"]),
    # The third replica makes the double fault apply.
    (["power-loss", "last-copy"], ["replication.factor=1", MIN_ISR_1], ["replication.factor", "min.insync.replicas"]),
    # The first change breaks the other row, and the second one repairs it.
    (["broker-gone", "last-copy"], ["replication.factor=2", MIN_ISR_1], ["replication.factor", "min.insync.replicas"]),
    (["slow-then-crash"], [WORKERS], ["commit"]),
    (["slow-then-crash"], ["topics.out={}", PIPELINE], ["delivery"]),
    (["broker-freeze"], ["shop.request.timeout.ms=2000", "delivery.timeout.ms=5000"], ["delivery.timeout.ms"]),
    (["broker-gone"], ["brokers=1", MIN_ISR_1], ["brokers"]),
    ([], ["members=1", "process=150ms"], ["members"]),
    (["zone"], ["cluster.racks=[a]", "controllers=3"], ["racks"]),
])
@pytest.mark.soak
def test_the_changes_meet_the_goals_and_each_one_is_needed(folder, faults, sets, settings):
    text = design(*faults)
    fix = fix_of(folder, text, *sets)
    assert (fix["verdict"], fix["unmet"], fix["first_seed"]) == ("pass", [], 1)
    assert fix["last_seed"] >= 6
    assert len(fix["changes"]) == len(settings)
    assert all(any(key.endswith(setting) for key in keys(fix)) for setting in settings)
    assert folder.run(*shlex.split(fix["command"])[1:], "--seeds", "11..13", text=text).returncode == 0
    changes = [change["set"] for change in fix["changes"]]
    for dropped in changes:
        others = [change for change in changes if change != dropped]
        assert folder.review(*sets, *others, text=text, more=["--seeds", "6"])["verdict"] == "fail"


@pytest.mark.soak
def test_an_own_goal_gets_the_value_that_meets_it(folder):
    text = design("member-crash", goals="{ recovery: recovery(billing) < 10s }")
    fix = fix_of(folder, text, "session.timeout.ms=45000")
    assert fix["verdict"] == "pass"
    effects = {change["set"]: change["effect"] for change in fix["changes"]}
    assert "rebalance" in effects["session.timeout.ms=6000"]  # the risk of a short session


@pytest.mark.soak
def test_a_goal_that_no_change_meets_is_named(folder):
    text = design("dropped-acks", goals='{ Fast: { none: "time_to_processed(billing, p99) < 1ms" } }')
    fix = fix_of(folder, text, "enable.idempotence=false")
    assert fix["verdict"] == "fail"
    assert [(note["goal"], note["fault"]) for note in fix["unmet"]] == [("Fast", "none")]
    assert len(fix["changes"]) == 1
    assert folder.run(*shlex.split(fix["command"])[1:], text=text).returncode == 1


def test_a_design_that_holds_gets_no_change(folder):
    fix = fix_of(folder, design("dropped-acks"))
    assert (fix["verdict"], fix["changes"], fix["command"]) == ("pass", [], None)


def test_all_outputs_have_the_same_fix_with_any_number_of_threads(folder):
    text = design("last-copy")
    fix = fix_of(folder, text, MIN_ISR_1, more=["--jobs", "1"])
    assert fix == fix_of(folder, text, MIN_ISR_1, more=["--jobs", "3"])
    assert [cost["fault"] for cost in fix["costs"]] == ["last-copy"]
    arguments = ["review", "s.yaml", *options([MIN_ISR_1])]
    terminal = folder.run(*arguments, "--fix", "--table", "page.md", text=text)
    assert terminal.returncode == 1
    for output in (terminal.stdout, (folder.path / "page.md").read_text()):
        assert fix["command"] in output and fix["changes"][0]["set"] in output
    assert shlex.join(["kafkasim", *arguments, "--fix"]) in folder.run(*arguments, text=text).stdout
    assert "fix" not in json.loads(folder.run(*arguments, "--json", text=text).stdout)


@pytest.mark.parametrize("arguments", [["--vary", "acks=1,all"], ["--table", "csv"]])
def test_bad_arguments_have_status_2(folder, arguments):
    done = folder.run("review", "s.yaml", "--fix", *arguments)
    assert (done.returncode, done.stdout) == (2, "")
