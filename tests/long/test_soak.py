"""The rotation of tests/soak, with small shell commands as checks."""

import fnmatch
import os
import pathlib
import re
import subprocess
import time

import pytest

from . import builds, checks, known, rotation
from .checks import Check
from .session import Session


def shell(name, script, **options):
    return Check(name, "", lambda seed: ["sh", "-c", script, "sh", str(seed)], **options)


def soak(folder, selected, seconds=None, jobs=1, prepare=lambda need: None):
    order = rotation.Saved(folder / "rotation.json")
    session = Session(folder, order, prepare, [])
    try:
        session.run(selected, jobs, seconds)
    finally:
        order.lock.close()
    return session


def recorders(folder, names):
    return [shell(name, f"echo {name} $1 >>'{folder}/calls'") for name in names]


def calls(folder):
    return [(name, int(seed)) for name, seed in map(str.split, (folder / "calls").read_text().splitlines())]


def test_each_call_continues_the_rotation_with_the_next_seed(tmp_path):
    for _ in range(7):
        soak(tmp_path, recorders(tmp_path, "abc"), seconds=0.001)
    assert "".join(name for name, _ in calls(tmp_path)) == "abcabca"
    first, *later = [seed for name, seed in calls(tmp_path) if name == "a"]
    assert later == [first + 1, first + 2]


def test_two_checkouts_draw_different_seeds(tmp_path):
    for checkout in ("one", "two"):
        soak(tmp_path / checkout, recorders(tmp_path, "ab"))
    assert len(set(calls(tmp_path))) == 4


def test_a_new_check_runs_first_and_a_removed_one_is_ignored(tmp_path):
    soak(tmp_path, recorders(tmp_path, "abc"))
    soak(tmp_path, recorders(tmp_path, "acd"))
    assert "".join(name for name, _ in calls(tmp_path)) == "abc" + "dac"


@pytest.mark.parametrize("text", ["", "[1]", '{"a": null}', '{"a": "x"}'])
def test_a_damaged_state_starts_a_new_rotation(tmp_path, text):
    (tmp_path / "rotation.json").write_text(text)
    assert soak(tmp_path, recorders(tmp_path, "a")).outcomes == [("a", "passed")]


def test_two_calls_cannot_share_a_rotation(tmp_path):
    first = rotation.Saved(tmp_path / "rotation.json")
    with pytest.raises(rotation.InUse):
        rotation.Saved(first.file)


@pytest.mark.parametrize(
    ("script", "options", "outcome"),
    [
        ("true", {}, "passed"),
        ("exit 1", {}, "failed"),
        ("exit 1", {"statuses": (0, 1)}, "passed"),
        ("exit 77", {}, "skipped"),
        ("kill -SEGV $$", {}, "failed"),
        ("exec sleep 60", {"timeout": 0.1}, "failed"),
        ('echo "==1==ERROR: AddressSanitizer: heap-use-after-free" >"$TMPDIR/sanitizer.1"', {}, "failed"),
    ],
)
def test_outcomes(tmp_path, script, options, outcome):
    session = soak(tmp_path, [shell("a", script, **options)])
    assert session.outcomes == [("a", outcome)]
    assert len(session.failures) == len(list(tmp_path.glob("*.log"))) == (outcome == "failed")


LISTED = [known.Entry("a", "x", 7), known.Entry("a", "y"), known.Entry("all/b", "z")]


@pytest.mark.parametrize(
    ("name", "seed", "script", "outcome"),
    [
        ("a", 1, "true", "passed"),
        ("a", 7, "true", "failed"),
        ("a", 7, "echo failure: x; exit 1", "known"),
        ("a", 7, "echo failure: y; exit 1", "failed"),
        ("a", 1, "echo failure: x; echo failure: y; exit 1", "known"),
        ("a", 1, "echo failure: x; echo failure: new; exit 1", "failed"),
        ("a", 1, "echo failure: z; exit 1", "failed"),
        ("a", 1, "echo failure: x", "failed"),
        ("a", 1, "echo failure: x; exit 3", "failed"),
        ("a", 1, "echo failure: x; exit 77", "failed"),
        ("a", 1, "echo failure: x; kill -SEGV $$", "failed"),
        ("a", 1, "echo failure: x; python3 -c 1/0", "failed"),
        ("a", 1, 'echo failure: x; echo "runtime error: overflow" >"$TMPDIR/sanitizer.1"; exit 1', "failed"),
        ("all/b", 1, "true", "failed"),
        ("all/b", 1, "echo failure: z; exit 1", "known"),
    ],
)
def test_known_failures(tmp_path: pathlib.Path, name: str, seed: int, script: str, outcome: str) -> None:
    session = Session(tmp_path, rotation.Fixed(seed), lambda need: None, LISTED)
    session.run([shell(name, script)], jobs=1)
    assert session.outcomes == [(name, outcome)]
    assert len(session.failures) == (outcome == "failed")


@pytest.mark.parametrize(("script", "outcome"), [("echo failure: y; exit 1", "known"), ("true", "failed")])
def test_a_known_failure_is_repeated_by_its_seed_or_alone(tmp_path: pathlib.Path, script: str, outcome: str) -> None:
    check = shell("a", "[ $1 = 7 ] && echo failure: x; exit 1", alone={LISTED[1]: ["sh", "-c", script]}.get)
    session = Session(tmp_path, rotation.Fixed(0), lambda need: None, LISTED)
    session.repeat_known([check])
    assert session.outcomes == [("a", "known"), ("a", outcome)]


def test_the_list_has_names_and_seeds(tmp_path: pathlib.Path) -> None:
    (tmp_path / "list").write_text("# comment\n\na --seed 0 | x | reason\nb | any of: x | y | reason\n")
    assert known.read(tmp_path / "list") == [known.Entry("a", "x", 0), known.Entry("b", "any of: x | y")]


@pytest.mark.parametrize("text", ["a | x", "a | x | ", "a 7 | x | reason", "a | x | one\na --seed 1 | x | two",
                                  "a --other 1 | x | reason"])
def test_a_malformed_list_is_refused(tmp_path: pathlib.Path, text: str) -> None:
    (tmp_path / "list").write_text(text)
    with pytest.raises(ValueError):
        known.read(tmp_path / "list")


def test_some_run_must_show_each_known_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(builds.ROOT)
    by_name = {check.name: check for check in checks.ALL}
    for entry in known.read():
        if entry.check not in known.TESTS:
            assert by_name[entry.check].repetitions([entry]) or by_name[entry.check].covers(entry, 0), entry


@pytest.mark.parametrize(("expectation", "status"), [("acked(p) > 0", 0), ("acked(p) == 0", 1), ("acked(q) > 0", 2)])
def test_the_check_of_lessons_judges_expectations(tmp_path: pathlib.Path, expectation: str, status: int) -> None:
    file = tmp_path / "lesson.yaml"
    file.write_text("name: x\nduration: 1s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 10/s } }\n"
                    f"expect: [{expectation}]\n")
    done = subprocess.run(checks.lesson_expectations(1, str(file)), cwd=builds.ROOT, capture_output=True, text=True)
    assert done.returncode == status
    assert re.findall("failure: (.*)", done.stdout) == ([f"{file} {expectation}"] if status == 1 else [])


def test_the_weekly_workflow_runs_each_check_that_takes_hours() -> None:
    patterns = re.findall(r"--only '?([^\s']+)", (builds.ROOT / ".github/workflows/full.yml").read_text())
    names = {check.name for check in checks.BY_NAME}
    assert {name for pattern in patterns for name in fnmatch.filter(names, pattern)} == names


def test_a_failure_names_its_commit_and_its_command_and_the_rotation_continues(tmp_path):
    failing = [shell("a", f"echo a $1 >>'{tmp_path}/calls'; false"), shell("b", "echo 'Repeat: fuzzer input'; false")]
    session = soak(tmp_path, failing + recorders(tmp_path, "c"))
    assert session.failures[0].endswith(f"tests/soak --only a --seed {calls(tmp_path)[0][1]}")
    assert session.failures[1].endswith("Repeat: fuzzer input")
    assert session.commit in session.failures[0]
    assert session.outcomes[-1] == ("c", "passed")


def test_a_check_leaves_no_process_and_no_file(tmp_path):
    soak(tmp_path, [shell("a", f"sleep 60 & echo $! $TMPDIR >'{tmp_path}/left'")])
    pid, scratch = (tmp_path / "left").read_text().split(maxsplit=1)
    assert not os.path.exists(scratch.strip())
    state = subprocess.run(["ps", "-o", "stat=", "-p", pid], capture_output=True, text=True).stdout.strip()
    assert state == "" or state.startswith("Z")


def test_a_build_runs_once_and_its_time_does_not_count(tmp_path):
    prepared = []

    def prepare(need):
        prepared.append(need)
        time.sleep(0.3)

    session = soak(tmp_path, [shell("a", "true", needs=("x",)), shell("b", "true", needs=("x",))], 0.2, 2, prepare)
    assert prepared == ["x"]
    assert {name for name, _ in session.outcomes} == {"a", "b"}


@pytest.mark.parametrize("count", [1, 7, 20, 21])
def test_successive_seeds_take_each_item_of_a_list_once(count):
    items, runs = [str(i) for i in range(count)], -(-count // 5)
    taken = [item for seed in range(1234, 1234 + runs) for item in checks.part(items, 5, seed)]
    assert sorted(taken) == sorted(items)


def test_every_check_has_a_command_whose_files_exist(monkeypatch):
    monkeypatch.chdir(builds.ROOT)
    assert len({check.name for check in checks.ALL}) == len(checks.ALL)
    for check in checks.ALL:
        assert set(check.needs) <= builds.STEPS.keys()
        files = [word for word in check.command(1) if word.startswith(("tests/", "scenarios/"))]
        assert [file for file in files if not pathlib.Path(file).exists()] == [], check.name


@pytest.mark.parametrize(
    "words",
    ["--minutes 0", "--minutes nan", "--only nothing", "--jobs 0", "--seed -1", "--seed 1 --minutes 1",
     "--known --seed 1"],
)
def test_wrong_options_give_status_2(words):
    assert subprocess.run([builds.ROOT / "tests/soak", *words.split()], capture_output=True).returncode == 2
