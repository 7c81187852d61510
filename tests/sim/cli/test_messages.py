"""Checks that messages name only what exists, and that a shell gets the intended words of a suggested command."""
import json
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import time

import pytest

SCENARIO = "name: n\nduration: 1s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 100/s } }\n"
PAGE_MODULE = pathlib.Path(__file__).resolve().parents[3] / "sim/web/app/common/shell_words.js"
PARTS = ["`true`", "$(true)", "$HOME", *"#~!=-% '\"\\;&|*?[{^(\n\t\x1b\x7f\x85注\u202e😀7x"]


@pytest.fixture
def kafkasim(tmp_path):
    (tmp_path / "s.yaml").write_text(SCENARIO)
    return lambda *words: subprocess.run(["kafkasim", *words], capture_output=True, text=True, cwd=tmp_path,
                                         env={**os.environ, "TMPDIR": str(tmp_path)}, check=False)


def words_in_sh(text):
    done = subprocess.run(["sh", "-c", f"printf '%s\\000' {text}"], capture_output=True, check=True)
    return done.stdout.decode().split("\0")[:-1]


@pytest.mark.parametrize("name", ["#1", "`true`", "~", "a'b c", "a\x1bb"])
def test_commands_in_messages_have_their_words(kafkasim, tmp_path, name):
    (tmp_path / name).mkdir()
    for words in (["plot", name], ["report", name], ["compare", name, name]):
        assert words_in_sh(re.search(r"--out (.*)\)$", kafkasim(*words).stderr)[1]) == [name]
    file = f"{name}.yaml"
    for output in (kafkasim("new", "-o", file).stdout, kafkasim(file).stderr):
        assert words_in_sh(re.search(r"kafkasim run (.*)", output)[1]) == [file]
    warning = kafkasim("run", "s.yaml", "--quiet", "--out", f"{name}.png").stderr
    assert words_in_sh(re.search(r" -o (.*)`", warning)[1]) == [f"{name}.png"]


@pytest.mark.skipif(not shutil.which("node"), reason="needs node")
def test_the_report_quotes_as_the_program_does(kafkasim):
    generator = random.Random(1)
    names = ["".join(generator.choices(PARTS, k=generator.randrange(1, 6))) for _ in range(300)]
    script = f"{PAGE_MODULE.read_text()}\nconsole.log(JSON.stringify({json.dumps(names)}.map(shellPath)));"
    done = subprocess.run(["node", "--input-type=module"], input=script, capture_output=True, text=True, check=True)
    quoted = json.loads(done.stdout)
    assert words_in_sh(" ".join(quoted)) == [re.sub(r"^-(?!\Z)", "./-", name) for name in names]
    for name, word in list(dict(zip(names, quoted, strict=True)).items())[:40]:
        assert kafkasim("new", f"--out={name}").stdout.endswith(f"kafkasim run {word}\n")


@pytest.mark.parametrize("command", ["plot", "report"])
def test_an_interrupted_command_names_no_temporary_directory(tmp_path, command):
    (tmp_path / "s.yaml").write_text(SCENARIO + "variants: { short: {}, long: { duration: 100h } }\n")
    with subprocess.Popen(["kafkasim", command, "s.yaml"], stderr=subprocess.PIPE, text=True, cwd=tmp_path,
                          env={**os.environ, "TMPDIR": str(tmp_path)}) as process:
        while process.poll() is None and not list(tmp_path.glob("**/short/result.json")):
            time.sleep(0.05)
        time.sleep(0.3)
        process.send_signal(signal.SIGINT)
        message = process.communicate()[1]
    assert process.returncode == 130
    assert str(tmp_path) not in message
    assert [path.name for path in tmp_path.iterdir()] == ["s.yaml"]


@pytest.mark.parametrize(("name", "warns"), [("r.pdf", True), ("r.png", True), ("r.html", False), ("r", False)])
def test_a_report_with_the_name_of_another_format_gets_a_warning(kafkasim, name, warns):
    for words in (["run", "s.yaml", "--report", name], ["report", "s.yaml", "-o", name]):
        done = kafkasim(*words)
        assert (done.returncode, f"warning: '{name}'" in done.stderr) == (0, warns)


def test_a_time_after_after_suggests_at(kafkasim):
    done = kafkasim("check", "s.yaml", "--set", "timeline=[{ after: 5s, crash: broker 1 }]")
    assert (done.returncode, "'at: 5s'" in done.stderr) == (2, True)


@pytest.mark.parametrize("second", [
    "mail: { topics: [t], group: app }\n",
    "other: { topics: [t] }\npipelines: { x: { from: [t], to: u, group: app } }\n",
])
@pytest.mark.parametrize(("members", "status"), [(999, 0), (1000, 2)])
def test_the_limit_of_members_covers_a_shared_group(kafkasim, tmp_path, second, members, status):
    (tmp_path / "s.yaml").write_text("name: n\ntopics: { t: {}, u: {} }\nconsumers:\n"
                                     f"  app: {{ topics: [t], members: {members} }}\n  {second}")
    assert kafkasim("check", "s.yaml").returncode == status
