"""Each property of `check` fails when a wrapper falsifies the answer of `why`. The program must be on the PATH."""

import pathlib
import re
import subprocess
import sys

import pytest

HERE = pathlib.Path(__file__).resolve().parent
WITH_FIX, WITHOUT_FIX = HERE / "cases/default-error-handler-no-fix.yaml", HERE / "cases/already-deduplicated.yaml"
LONGER_WAIT = HERE / "cases/longer-poll-interval-lengthens-the-wait.yaml"
FOLLOWER, WORKERS = HERE / "cases/follower-crashes.yaml", HERE / "cases/workers-share-one-key.yaml"
TWO_FAULTS = HERE / "cases/two-faults-before-a-loss.yaml"
WRAPPER = """#!{python}
import json, os, subprocess, sys
command = ["kafkasim", *sys.argv[1:]]
if command[1] != "why":
    os.execvp(command[0], command)
answer = json.loads(subprocess.check_output(command))
change = max(answer["changes"], key=lambda change: "backoff" in change["set"])
def with_set(word):
    return next(change for change in answer["changes"] if word in change["set"])
def add_fix(setting):
    show = "show=" + json.dumps([answer["metric"]])
    rerun = ["kafkasim", "run", command[2], "--json", "--set", setting, "--set", show]
    result = json.loads(subprocess.check_output(rerun))
    left = result["shown_values"][answer["metric"]]["value"]
    answer["changes"].append(dict(set=setting, outcome="saves", left=left, further_seeds=0, saved=0))
{fault}
print(json.dumps(answer))
"""
FAULTS = [
    (WITH_FIX, "", set()),
    (WITH_FIX, "answer['baseline'] += 1", {"baseline"}),
    (WITH_FIX, "change['left'] += 1", {"change", "fix"}),
    (WITH_FIX, "change['outcome'] = 'no_help'", {"fix"}),
    (WITH_FIX, "change['outcome'] = 'unfinished'", {"fix"}),
    (WITH_FIX, "change['set'] = 'consumers.listener.on.failure.backoff=4s'", {"fix", "figure"}),
    (WITH_FIX, "answer['changes'] = []", {"fix"}),
    (WITH_FIX, "answer = {}", {"fix", "verdicts"}),
    (WITHOUT_FIX, "", set()),
    (WITHOUT_FIX, "change['left'] += 1", {"change"}),
    (WITHOUT_FIX, "change['set'] = 'duration=never'", {"accepted"}),
    (WITHOUT_FIX, "change['outcome'] = 'saves'", {"fix"}),
    (WITHOUT_FIX, "answer['changes'] = []", {"fix"}),
    (LONGER_WAIT, "", set()),
    (LONGER_WAIT, "next(c for c in answer['changes'] if c['left'] == 0)['outcome'] = 'sometimes'", {"wait", "fix"}),
    (WORKERS, "", set()),
    (WORKERS, "with_set('workers')['outcome'] = 'sometimes'", {"processed"}),
    (FOLLOWER, "", set()),
    (FOLLOWER, "add_fix('topics.t.assignment=[[1, 2]]')", {"target"}),
    (FOLLOWER, "with_set('broker.session')['saved'] -= 1", {"seeds"}),
    (FOLLOWER, "answer['reruns'][0]['message']['args']['left']['args']['time'] *= 2", {"without"}),
    (FOLLOWER, "answer['amount'] /= 2", {"harm"}),
    (TWO_FAULTS, "", set()),
    (TWO_FAULTS, "answer['reruns'][0]['message']['args']['entries'].pop(0)", {"faults"}),
    (TWO_FAULTS, "answer['amount'] -= 1", {"harm"}),
    (TWO_FAULTS, "with_set('acks')['costs'][0]['message']['args']['figure']['args']['to'] += 1", {"figure"}),
]


def failed_properties(program: pathlib.Path | str, case: pathlib.Path) -> set[str]:
    done = subprocess.run([sys.executable, HERE / "check", "--program", program, case], capture_output=True, text=True)
    failed = {line.split()[-1] for line in done.stdout.splitlines() if line.startswith("failure: ")}
    assert (done.returncode, done.stderr) == (1 if failed else 0, "")
    return failed


@pytest.mark.parametrize(("case", "fault", "properties"), FAULTS)
def test_a_planted_fault_fails(tmp_path: pathlib.Path, case: pathlib.Path, fault: str, properties: set[str]) -> None:
    wrapper = tmp_path / "wrapper"
    wrapper.write_text(WRAPPER.format(python=sys.executable, fault=fault))
    wrapper.chmod(0o755)
    assert failed_properties(wrapper, case) == properties


def test_each_property_has_a_planted_fault() -> None:
    documented = re.findall(r"^  (\w+)  ", (HERE / "check").read_text(), re.MULTILINE)
    assert set(documented) == {name for _, _, properties in FAULTS for name in properties}


def test_a_case_must_name_its_fix(tmp_path: pathlib.Path) -> None:
    case = tmp_path / "cases/unnamed.yaml"
    case.parent.mkdir()
    case.write_text(re.sub(r"# fix: .*\n", "", WITH_FIX.read_text()))
    assert failed_properties("kafkasim", case) == {"fix"}
