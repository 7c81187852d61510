"""Checks the files of teachers: faults without an effect, names, start values and errors."""
import re
import shlex

import pytest
from student import Student, grid

BASE = {
    "name": "Own",
    "start": "warm",
    "duration": "5s",
    "topics": "{ shop.orders: { partitions: 1, config: { segment.bytes: 1048576 } } }",
    "producers": "{ p: { topic: shop.orders, rate: 600/min, config: [p.properties, { linger.ms: 5 }] } }",
    "consumers": "{ g: { topics: [shop.orders], process: 0.01s, config: g.properties } }",
    "timeline": "[{ id: pause, at: 1s, freeze: broker 3, for: 2s }]",
    "variants": "{ calm: {} }",
    "expect": "[No record is lost: lost(p) == 0]",
    "exercise": "{ change: { producers.p.config.acks: [1, all] }, solution: { acks: all } }",
}
RATE = "{ change: { producers.p.rate: [1/s, 10/s, 20/s, 100/s] }, solution: { rate: %s } }"


@pytest.fixture
def student(tmp_path):
    (tmp_path / "p.properties").write_text("acks=-1\n")
    (tmp_path / "g.properties").write_text(
        "partition.assignment.strategy=org.apache.kafka.clients.consumer.RoundRobinAssignor\n")
    return Student(tmp_path)


def write(student, **keys):
    (student.home / "own.yaml").write_text("".join(f"{key}: {value}\n" for key, value in {**BASE, **keys}.items()))


@pytest.mark.parametrize(("limit", "solution", "attempt", "is_solved", "is_sound"), [
    (20, "20/s", "20/s", True, True),
    (20, "20/s", "1/s", False, True),  # it avoids a fault that the solution must survive
    (20, "1/s", "1/s", True, True),  # the repair prevents the fault
    (200, "20/s", "1/s", True, True),  # only another offered value causes the fault
    (9000, "20/s", "20/s", False, False),  # no value causes the fault
])
def test_a_fault_without_an_effect_solves_nothing(student, limit, solution, attempt, is_solved, is_sound):
    fault = f"{{ crash: {{ timeline: [{{ when: acked(p) > {limit}, crash: broker 2, for: 1s }}] }} }}"
    write(student, variants=fault, exercise=RATE % solution)
    judged = student.exercise("own.yaml", f"rate={attempt}")
    assert judged.returncode == (0 if is_solved else 1)
    assert grid(judged.stdout) == {"crash": ["ok"] if is_solved else ["ok", "FAIL"]}
    warned = student.run("run", "own.yaml", "--quiet", "--set", f"producers.p.rate={attempt}").stderr
    assert ("warning: " in judged.stdout) == ("warning: " in warned)
    checked = student.run("check", "own.yaml")
    assert checked.returncode == 0
    assert ("own.yaml:8: warning: " in checked.stderr) != is_sound


@pytest.mark.parametrize(("entries", "is_solved"), [
    ("{ at: 1s, thaw: broker 1 }", False),
    ("{ at: 1s, freeze: broker 1, for: 0s }", False),
    ("{ at: 1s, slow_disk: broker 1, by: 1x }", False),
    ("{ at: 5s, crash: broker 1 }", False),  # the traffic ends at that time
    ("{ at: 1s, freeze: broker 1, for: 1s }, { at: 3s, thaw: broker 1 }", True),
])
def test_an_entry_that_changes_nothing_solves_nothing(student, entries, is_solved):
    write(student, variants=f"{{ fault: {{ duration: 5s, timeline: [{entries}] }} }}", exercise=RATE % "20/s")
    assert student.exercise("own.yaml", "rate=20/s").returncode == (0 if is_solved else 1)


def test_check_warns_of_a_solution_that_fails(student):
    write(student, expect="[Much is sent: sent(p) > 200]", exercise=RATE % "20/s")
    assert "sent(p) > 200" in student.run("check", "own.yaml").stderr
    write(student, expect="[Much is sent: sent(p) > 200]", exercise=RATE % "100/s")
    assert not student.run("check", "own.yaml").stderr


@pytest.mark.parametrize(("path", "values", "owner", "start"), [
    ("topics.shop.orders.partitions", "1..6", "topic shop.orders", "partitions=1"),
    ("topics.shop.orders.config.segment.bytes", "[1MiB, 2MiB]", "topic shop.orders", "segment.bytes=1MiB"),
    ("producers.p.config.acks", "[1, all]", "producer p", "acks=all"),
    ("producers.p.config.linger.ms", "[0, 5ms]", "producer p", "linger.ms=5ms"),
    ("producers.p.config.linger.ms", "0ms..1s", "producer p", "linger.ms=5ms"),
    ("producers.p.rate", "{ low: 1/s, high: 10/s }", "producer p", "rate=high"),
    ("consumers.g.process", "[10ms, 20ms]", "group g", "process=10ms"),
    ("consumers.g.config.partition.assignment.strategy", "[range, roundrobin]", "group g",
     "partition.assignment.strategy=roundrobin"),
    ("timeline.pause.for", "1s..3s", "timeline entry pause", "for=2s"),
])
def test_the_start_value_is_found_where_set_finds_it(student, path, values, owner, start):
    name, value = start.split("=")
    write(student, exercise=f"{{ change: {{ {path}: {values} }}, solution: {{ {name}: {value} }} }}")
    ticket = student.exercise("own.yaml")
    assert ticket.returncode == 0, ticket.stderr
    assert re.search(rf" {owner}\n  {re.escape(start)} .*\n    \S", ticket.stdout)


@pytest.mark.parametrize("label", ["注文は失われない", "Durability"])
def test_a_label_needs_no_space(student, label):
    write(student, expect=f"[{label}: lost(p) == 0]")
    assert label in student.exercise("own.yaml", "--check").stdout


@pytest.mark.parametrize(("keys", "cause"), [
    ("setup: , change: { producers.p.config.acks: [1, all] }", "'setup' has no value"),
    ("faults: { calm: }, change: { producers.p.config.acks: [1, all] }", "'calm' has no value"),
    ("change: { producers.p.config.linger.ms: [0..100] }", "brackets"),
    ("change: { producers.p.config.linger.ms: 100..0 }", "write 0..100"),
    ("change: { producers.p.config.linger.ms: 10..100 }", "start value '5'"),
    ("change: { timeline.paus.for: 1s..3s }", "did you mean 'pause'"),
    ("change: { producers.p.config.retries: 1..3 }", "does not set"),
])
def test_an_error_names_its_cause(student, keys, cause):
    write(student, exercise=f"{{ {keys}, solution: {{ acks: all }} }}")
    checked = student.run("check", "own.yaml")
    assert (checked.returncode, checked.stderr.count("error: ")) == (2, 1)
    assert cause in checked.stderr


def test_the_command_of_a_solution_has_its_words(student):
    write(student, exercise='{ change: { producers.p.config.acks: { "`a` #1": 1, b: all } }, solution: { acks: 1 } }')
    command = student.exercise("own.yaml", "--solution").stdout.splitlines()[-1]
    assert shlex.split(command, comments=True)[-1] == "acks=`a` #1"
