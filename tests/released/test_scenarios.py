"""The scenarios of 6fe4a219 give the same results, apart from the corrections in corrected.txt.

The program must be on the PATH. 6fe4a219-figures.json.xz has what that commit printed for each lesson, and must never
be regenerated.
"""

import json
import lzma
import pathlib
import re
import shutil
import subprocess
import tarfile

import pytest

HERE = pathlib.Path(__file__).resolve().parent
with tarfile.open(HERE / "6fe4a219.tar.xz") as listing:
    FILES = sorted(name.removeprefix("6fe4a219/scenarios/") for name in listing.getnames()
                   if re.fullmatch(r"6fe4a219/scenarios/(?!studies/).*\.yaml", name))
RELEASED = json.loads(lzma.decompress((HERE / "6fe4a219-figures.json.xz").read_bytes()))
# These files have keys, verbs and forms of metrics that few lessons use.
COVERING = ["everything.yaml", "verbs.yaml", "measures.yaml"]
CORRECTIONS = [line.split(" | ") for line in (HERE / "corrected.txt").read_text().splitlines() if line[0] != "#"]


def kafkasim(*words):
    return subprocess.run(["kafkasim", *map(str, words)], capture_output=True, text=True)


@pytest.fixture(scope="module")
def scenarios(tmp_path_factory):
    home = tmp_path_factory.mktemp("released")
    with tarfile.open(HERE / "6fe4a219.tar.xz") as archive:
        archive.extractall(home)
    folder = home / "6fe4a219/scenarios"
    for file in COVERING:
        shutil.copy(HERE / file, folder)
    return folder


def corrections_of(file):
    return [subject for name, subject, _ in CORRECTIONS if name == file]


def test_each_scenario_loads(scenarios):
    assert len(FILES) > 500
    done = kafkasim("check", *(scenarios / file for file in FILES + COVERING))
    assert done.returncode == 0, done.stderr


def test_each_metric_can_be_evaluated_in_each_of_its_forms(scenarios):
    assert kafkasim("run", scenarios / "measures.yaml", "--quiet").returncode == 0


def test_each_correction_has_a_file_and_a_reason(scenarios):
    for file, subject, reason in CORRECTIONS:
        assert file in FILES
        assert subject.startswith("figures ") or subject in (scenarios / file).read_text()
        assert len(reason) > 20


@pytest.mark.sampled(40)
@pytest.mark.parametrize("file", FILES)
def test_a_scenario_keeps_its_verdicts_and_its_figures(scenarios, file):
    document = json.loads(kafkasim("run", scenarios / file, "--json").stdout)
    runs = document if isinstance(document, list) else [document]
    corrected = corrections_of(file)
    if file not in RELEASED:  # a recording of a real cluster, whose expectations all passed
        assert {line["text"] for run in runs for line in run["expectations"] if not line["holds"]} <= set(corrected)
        return
    patterns = [subject.removeprefix("figures ") for subject in corrected if subject.startswith("figures ")]
    for run, old in zip(runs, RELEASED[file], strict=True):
        assert [line["text"] for line, held in zip(run["expectations"], old["holds"], strict=True)
                if line["holds"] != held and line["text"] not in corrected] == []
        if not run["fingerprint"].endswith(old["events"]):
            continue  # a corrected rule has changed the events, and with them any figure
        today = {(row["name"], row["role"], row["client"]): row["value"] for row in run["measurements"]}
        for name, role, client, value in old["figures"]:
            if not any(re.fullmatch(pattern, name) for pattern in patterns):
                assert today[name, role, client] == value, (run["variant"], name, client)
