"""The schedule of the drills and the bookmark of the course, as a student uses them on a terminal."""

import datetime
import json
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
import tarfile

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[4]
PROGRAM = "kafkasim"
TIMEOUT_SECONDS = 120
PROMPT = re.compile(rb"(q: quit\): |q: quit  |q quits\. |its answer\. )$")
CTRL_D = b"\x04"
OPEN = "drill --open"
KNEW, MISSED, SKIPPED = ["", "y"], ["", "n"], ["", ""]
ENTRIES = dict(re.findall(r"^\[(.+)\]\n((?:.+\n)+)", (ROOT / "scenarios/answers.txt").read_text(), re.MULTILINE))
ESSENTIAL = [question for question, body in ENTRIES.items() if "essential: yes\n" in body]

# It is about noon in this time zone, so the day does not change during a test.
NOW = datetime.datetime.now(datetime.timezone.utc)
ZONE = f"TEST{NOW.hour - 12:+}"
TODAY = (NOW.date() - datetime.date(1970, 1, 1)).days


class Session:
    """A command on a terminal. Each method returns at the next prompt, or when the command has ended."""

    def __init__(self, command):
        self.terminal, child = pty.openpty()
        self.process = subprocess.Popen([PROGRAM, *command.split()], stdin=child, stdout=child, stderr=child)
        os.close(child)
        self.screen = ""
        self.read()

    def read(self):
        text = b""
        while not PROMPT.search(text):
            assert select.select([self.terminal], [], [], TIMEOUT_SECONDS)[0], text
            try:
                part = os.read(self.terminal, 4096)
            except OSError:  # the command has closed the terminal
                part = b""
            if not part:
                self.process.wait(TIMEOUT_SECONDS)
                break
            text += part
        self.screen += text.decode()

    def enter(self, lines):
        for line in lines:
            os.write(self.terminal, line.encode() + b"\n")
            self.read()
        return self

    def end(self, how=b"q\n"):
        """Sends keys or a signal. Returns the whole output on one line."""
        if self.process.poll() is None:
            if isinstance(how, bytes):
                os.write(self.terminal, how)
            else:
                self.process.send_signal(how)
            self.read()
        self.process.wait(TIMEOUT_SECONDS)
        os.close(self.terminal)
        return " ".join(self.screen.split())


@pytest.fixture(autouse=True)
def file(tmp_path, monkeypatch):
    for name, value in {"XDG_STATE_HOME": str(tmp_path), "NO_COLOR": "1", "TZ": ZONE}.items():
        monkeypatch.setenv(name, value)
    (tmp_path / "kafkasim").mkdir()
    return tmp_path / "kafkasim/progress.json"


def store(file, **fields):
    file.write_text(json.dumps({"format": 2, "step": "", "done": [], "missed": [], "reviews": {}} | fields))


def stored(file):
    return json.loads(file.read_text())


def review(streak, days):
    return {"streak": streak, "due": TODAY + days}


def items(question, key):
    lines = re.findall(rf"^{key}: (.+)$", ENTRIES[question], re.MULTILINE)
    return [item.strip() for line in lines for item in line.split("|")]


def test_essential_questions_come_first_and_all_questions_have_key_points():
    output = subprocess.check_output([PROGRAM, *OPEN.split()], input="y\n" * len(ENTRIES), text=True)
    screens = re.split(r"Open question \d+ of", " ".join(output.split()))[1:]
    assert 35 <= len(ESSENTIAL) <= 45
    assert len(screens) == len(ENTRIES)
    assert all("Key points: 1 " in screen for screen in screens)
    for question, screen in zip(ESSENTIAL, screens, strict=False):
        assert len(items(question, "points")) >= 2, question
        assert all(text in screen for text in [question, *items(question, "points")])


@pytest.mark.parametrize("how", [b"q\n", CTRL_D, signal.SIGINT, signal.SIGKILL])
def test_open_questions_continue_after_any_end(how):
    Session(OPEN).enter(KNEW + SKIPPED + [""]).end(how)
    assert ESSENTIAL[2] in Session(OPEN).end()


def test_predictions_continue_after_an_interrupt(file):
    command = "drill basics"
    for answer in "1234":
        Session(command).enter([answer]).end(signal.SIGINT)
        if not stored(file)["missed"]:
            break
    assert list(stored(file)["reviews"].values()) == [review(1, 1)]
    assert "--from" not in Session(command).enter([""]).end()
    assert len(stored(file)["missed"]) == len(stored(file)["reviews"]) == 1


@pytest.mark.parametrize(("command", "question", "right", "wrong"), [
    (f"{OPEN} --limit 1", next(iter(ENTRIES)), KNEW, MISSED + KNEW),
    ("drill where-a-consumer-goes-on --limit 1", "where-a-consumer-goes-on#1", ["2"], ["1"]),
])
def test_intervals_grow_until_a_wrong_answer(file, command, question, right, wrong):
    for streak, days in enumerate([1, 3, 7, 14, 30, 60, 120, 120]):
        store(file, reviews={question: review(streak, 0)})
        Session(command).enter(right).end()
        assert stored(file)["reviews"] == {question: review(streak + 1, days)}
    store(file, reviews={question: review(5, -9)})
    Session(command).enter(wrong).end()
    assert stored(file)["missed"] == [question]
    Session(command).enter(right).end()
    assert stored(file)["reviews"] == {question: review(1, 1)}


def test_the_order_is_missed_due_new(file):
    not_due, new, due, overdue, missed = ESSENTIAL[:5]
    store(file, missed=[missed], reviews={not_due: review(1, 1), due: review(1, 0), overdue: review(1, -5)})
    screen = Session(OPEN).enter(KNEW * 3).end()
    assert screen.index(missed) < screen.index(overdue) < screen.index(due) < screen.index(new)
    assert not_due not in screen


def test_two_sessions_keep_all_answers_and_count_a_question_once_a_day(file):
    first, second = Session(OPEN), Session(OPEN)
    first.enter(KNEW * 2).end()
    second.enter(KNEW).end()
    assert stored(file)["reviews"] == dict.fromkeys(ESSENTIAL[:2], review(1, 1))


def test_a_reworded_question_keeps_its_progress(file):
    store(file, missed=items(ESSENTIAL[-1], "also")[:1])
    assert ESSENTIAL[-1] in Session(OPEN).enter(KNEW).end()
    assert stored(file)["missed"] == []


def test_no_two_questions_share_their_progress():
    assert not {wording for question in ENTRIES for wording in items(question, "also")} & set(ENTRIES)


def test_a_released_file_keeps_its_content(file):
    with tarfile.open(ROOT / "tests/released/8e1e34bc.tar.xz") as archive:
        file.write_bytes(archive.extractfile("8e1e34bc/progress.json").read())
    before = stored(file)
    assert "kafkasim run hot-key" in Session("drill --limit 1").enter([""]).end()
    Session(OPEN).enter(KNEW).end()
    assert stored(file) == before | {"format": 2, "reviews": {ESSENTIAL[0]: review(1, 1)}}


def test_a_released_file_keeps_its_reviews(file):
    with tarfile.open(ROOT / "tests/released/444d4955.tar.xz") as archive:
        file.write_bytes(archive.extractfile("444d4955/progress.json").read())
    before = stored(file)
    assert "1.3 " in Session("learn").enter(["1"]).end()
    after = stored(file)
    assert after["done"] == [*before["done"], "log-or-queue"]
    assert (after["missed"], after["reviews"]) == (before["missed"], before["reviews"])


@pytest.mark.parametrize("fields", [
    {"format": 3}, {"reviews": []}, {"reviews": {"a": 1}}, {"reviews": {"a": review(-1, 0)}},
    {"reviews": {"a": review(1, 2**63)}},
])
def test_a_damaged_or_newer_file_stays(file, fields):
    store(file, **fields)
    before = file.read_bytes()
    assert Session(OPEN).enter(KNEW + MISSED).end().count("warning:") == 1
    assert file.read_bytes() == before


@pytest.mark.parametrize(("step", "lines", "bookmark"), [
    ("5.1", [], "1.2"), ("5.1", ["1", ""], "1.2"), ("security", ["1"], "1.2"), ("1.1", ["1"], "1.2"),
    ("1.2", ["1"], "1.3"), ("5.1", ["1", "", "1"], "5.3"),
])
def test_a_lookup_keeps_the_bookmark(step, lines, bookmark):
    Session("learn").enter(["1"]).end()
    Session(f"learn {step}").enter(lines).end()
    assert Session("learn").end().startswith(f"{bookmark} ")
