"""`kafkasim new`, and the commands that are called without a scenario."""

import os
import pathlib
import re
import resource
import shlex
import signal
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAM = "kafkasim"
LESSONS = sorted(file for file in ROOT.glob("scenarios/*/*.yaml") if file.parent.name != "reality")
FAULT = re.compile(r"(?m)^  (?:# )?(- \{ at: .*)$")
# Each fault of the starter scenario, with a condition that holds only if that fault has its effect.
EFFECTS = {
    "crash: leader": "elections(orders-0) > 0",
    "isolate: leader": "elections(orders-0) > 0",
    "slow: billing": "end_to_end(billing, max) > 5s",
    "crash: billing": "rebalances(billing) > 0",
}


@pytest.fixture(autouse=True)
def empty_directory(tmp_path: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def kafkasim(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([PROGRAM, *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)


@pytest.mark.parametrize("words", [[], ["order-is-per-partition"], ["--out=-my file.yaml"]])
def test_the_next_command_runs_the_new_file(words: list[str]) -> None:
    name, command = kafkasim("new", *words).stdout.splitlines()
    assert os.listdir() == [name]
    run = kafkasim(*shlex.split(command)[2:])
    assert (run.returncode, run.stderr) == (0, "")
    schema = re.search(r"\$schema=(.+)", pathlib.Path(name).read_text())
    assert schema and pathlib.Path(schema[1]).is_file()


@pytest.mark.parametrize("fault", EFFECTS)
def test_each_fault_has_its_effect_and_keeps_the_expectations(fault: str) -> None:
    kafkasim("new")
    file = pathlib.Path("scenario.yaml")
    text = file.read_text()
    assert len(FAULT.findall(text)) == len(EFFECTS)
    chosen = FAULT.sub(lambda line: f"  {'' if fault in line[1] else '# '}{line[1]}", text)
    file.write_text(f"{chosen}  - {EFFECTS[fault]}\n")
    run = kafkasim("run", file.name, "--quiet", "--seeds", "1..3")
    assert (run.returncode, run.stderr) == (0, ""), run.stdout
    if fault.startswith("isolate"):  # the comment suggests this change
        file.write_text(chosen.replace("acks: all", "acks: 1"))
        assert kafkasim("run", file.name, "--quiet").returncode == 1


def test_without_a_fault_the_group_reads_every_record() -> None:
    kafkasim("new")
    file = pathlib.Path("scenario.yaml")
    text = FAULT.sub("", file.read_text()).replace("timeline:\n", "")
    file.write_text(f"{text}  - delivered(billing) >= acked(checkout)\n")
    assert kafkasim("run", file.name, "--quiet").returncode == 0


@pytest.mark.parametrize("lesson", LESSONS, ids=lambda lesson: lesson.stem)
@pytest.mark.sampled(30)
def test_a_copy_has_the_text_of_its_lesson_and_is_valid_elsewhere(lesson: pathlib.Path) -> None:
    assert kafkasim("new", lesson.stem).returncode == 0
    copy, original = (re.sub(r"\$schema=.*", "", file.read_text()) for file in (pathlib.Path(lesson.name), lesson))
    assert copy == original
    assert kafkasim("check", lesson.name).returncode == 0


@pytest.mark.parametrize("words", [["hot-kye"], ["mine.yaml"], ["-o", "absent/a.yaml"], ["-o", "."], ["-o", ""]])
def test_bad_input_writes_nothing(words: list[str]) -> None:
    assert kafkasim("new", *words).returncode == 2
    assert os.listdir() == []


def test_a_failed_write_leaves_no_file() -> None:
    def limit_file_size() -> None:
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))

    assert subprocess.run([PROGRAM, "new"], capture_output=True, preexec_fn=limit_file_size).returncode == 2
    assert os.listdir() == []


@pytest.mark.parametrize("command", ["run", "why", "state", "explore", "shrink", "sweep", "check", "plot", "report"])
def test_a_command_without_a_scenario_suggests_a_lesson(command: str) -> None:
    result = kafkasim(command)
    example = re.search(rf"(?m)^  kafkasim {command} (\S+)", result.stderr)
    assert result.returncode == 2
    assert example and list(ROOT.glob(f"scenarios/*/{example[1]}.yaml"))
