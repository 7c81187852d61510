"""Checks the shipped exercises: what must fail fails, and the solution holds for 20 random seeds."""
import re

import pytest
import yaml
from student import FILES, Student, failed_goals, section, words

each_exercise = pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)

# Answers at the limits that a ticket states, as changes of its solution.
LIMITS = [
    ("no-receipt", {"max.poll.records": 25}, True),
    ("no-receipt", {"max.poll.records": 26}, False),  # a crash can repeat the whole poll
    ("no-receipt", {"max.poll.records": 4}, False),  # it only just keeps up with 50 orders a second
    ("late-invoices", {"partitions": 10}, False),  # the busiest member gets all that it can process
    ("ordered-twice", {"delivery.timeout.ms": 120000}, False),  # the application sends a stored order again
    ("ordered-twice", {"on.failure": "report"}, True),
    ("ordered-twice", {"retries": 3}, False),
    ("same-reports-again", {"max.poll.records": 49}, False),  # it has no margin above 600 ms
    ("checkout-hangs", {"request.timeout.ms": 3100}, False),
    ("checkout-hangs", {"replica.lag.time.max.ms": 14000}, False),  # the leader can take 1.5 times as long
    ("checkout-hangs", {"request.timeout.ms": 8000}, False),  # it retries while the leader waits for a follower
    ("payments", {"members": 4, "partitions": 4}, False),  # the peak exceeds the remaining members
    ("crash-loop", {"on.failure.retries": 200, "on.failure.backoff": "100ms"}, True),
    ("crash-loop", {"on.failure.retries": 100, "on.failure.backoff": "100ms"}, False),
]

CAUSES = [
    ("1 acks=all", ["only in-sync replica"]),
    ("2 partition=first workers.order=partition", ["parcels-0", "33.3 records/s"]),
    ("3 commit=auto", ["2.5 s", "5 s", "auto.commit.interval.ms"]),
    ("6 max.poll.records=1", ["200 ms", "500 ms"]),
    ("5 partition=spread-busiest-key", ["key k0"]),
    ("8 replica.lag.time.max.ms=1000", ["replica.lag.time.max.ms"]),
    ("9 orders.min.insync.replicas=2 orders.unclean.leader.election.enable=true", ["unclean"]),
    ("11 --check", ["offset 20"]),
    ("11 then=dead-letter retries=15 backoff=1s", ["max.poll.interval.ms"]),
]


@pytest.fixture
def student(tmp_path):
    return Student(tmp_path)


@each_exercise
@pytest.mark.sampled(6)
def test_the_file_is_complete(student, file):
    checked = student.run("check", file)
    assert (checked.returncode, checked.stderr) == (0, "")
    exercise = section(file)
    assert exercise["faults"].keys() == yaml.safe_load(file.read_text())["variants"].keys()
    assert all(exercise[key] for key in ("setup", "explanation", "interview"))
    assert len(set(exercise["hints"])) >= 2
    assert f"[{exercise['chapter']}]" in (file.parents[1] / "course.txt").read_text()
    ticket = student.exercise(file).stdout
    assert max(map(len, ticket.splitlines())) <= 80
    assert len(re.findall(r"^  \S+=.*\n(?:  \S.*\n)?    \S", ticket, re.MULTILINE)) == len(exercise["change"])


@each_exercise
@pytest.mark.sampled(6)
def test_the_start_fails_and_the_tempting_answer_does_another_harm(student, file):
    start, tempting = student.judge(file, {}), student.judge(file, section(file)["tempting"])
    assert (start.returncode, tempting.returncode) == (1, 1)
    assert "5 of 5 seeds" in start.stdout
    assert "Cause: " in start.stdout
    assert failed_goals(tempting.stdout) - failed_goals(start.stdout)
    for failure in re.findall(r"fails goal.*?kafkasim exercise", start.stdout + tempting.stdout, re.DOTALL):
        assert not re.search(r"==|\w\(\w|The measured value", failure)


@each_exercise
@pytest.mark.sampled(12)
def test_the_solution_holds_for_20_seeds(student, file):
    exercise = section(file)
    assert student.judge(file, exercise["solution"]).returncode == 0
    sets = []
    for name, value in exercise["solution"].items():
        (path,) = (path for path in exercise["change"] if path.replace(".config.", ".").endswith(f".{name}"))
        choices = exercise["change"][path]
        written = yaml.safe_dump(choices[value], default_flow_style=True) if isinstance(choices, dict) else value
        sets += ["--set", *words({path: written})]
    assert student.run("run", file, "--quiet", "--seeds", "6..20", *sets).returncode == 0


@each_exercise
@pytest.mark.soak
def test_the_solution_needs_each_change(student, file):
    solution = section(file)["solution"]
    for name in solution if len(solution) > 1 else ():
        without = student.judge(file, {key: value for key, value in solution.items() if key != name})
        assert without.returncode == 1 or "invalid together" in without.stderr, name


@pytest.mark.parametrize(("attempt", "facts"), CAUSES)
@pytest.mark.sampled(3)
def test_a_cause_has_the_deciding_fact(student, attempt, facts):
    causes = " ".join(student.exercise(*attempt.split()).stdout.split())
    for fact in facts:
        assert re.search(f"Cause: (?:(?!kafkasim exercise).)*{fact}", causes), fact
    assert "linger.ms" not in causes
    assert "one-way latency" not in causes


@pytest.mark.parametrize(("name", "changes", "passes"), LIMITS)
@pytest.mark.sampled(7)
def test_the_limits_are_those_of_the_ticket(student, name, changes, passes):
    (file,) = (file for file in FILES if file.stem.endswith(name))
    assert student.judge(file, {**section(file)["solution"], **changes}).returncode == (0 if passes else 1)
