"""The rotation of tests/soak, with small shell commands as checks."""

import os
import pathlib
import subprocess
import time

import pytest

from . import builds, checks, rotation
from .checks import Check
from .session import Session


def shell(name, script, **options):
    return Check(name, "", lambda seed: ["sh", "-c", script, "sh", str(seed)], **options)


def soak(folder, selected, seconds=None, jobs=1, prepare=lambda need: None):
    order = rotation.Saved(folder / "rotation.json")
    session = Session(folder, order, prepare)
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
    "words", ["--minutes 0", "--minutes nan", "--only nothing", "--jobs 0", "--seed -1", "--seed 1 --minutes 1"]
)
def test_wrong_options_give_status_2(words):
    assert subprocess.run([builds.ROOT / "tests/soak", *words.split()], capture_output=True).returncode == 2
