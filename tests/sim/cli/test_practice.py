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
import termios

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAM = "kafkasim"
TIMEOUT_SECONDS = 120
PROMPT = re.compile(rb"(q: quit\): |q: quit  |q quits\. |its answer\. )$")
CTRL_D = b"\x04"
OPEN = "drill --open"
KNEW, MISSED, SKIPPED = ["", "y"], ["", "n"], ["", ""]
ENTRIES = dict(re.findall(r"^\[(.+)\]\n((?:.+\n)+)", (ROOT / "scenarios/answers.txt").read_text(), re.MULTILINE))
ESSENTIAL = [question for question, body in ENTRIES.items() if "essential: yes\n" in body]
STEPS = re.findall(r"^([a-z0-9-]+)(?::.*)?$", (ROOT / "scenarios/course.txt").read_text(), re.MULTILINE)

# It is about noon in this time zone, so the day does not change during a test.
NOW = datetime.datetime.now(datetime.UTC)
ZONE = f"TEST{NOW.hour - 12:+}"
TODAY = (NOW.date() - datetime.date(1970, 1, 1)).days


class Session:
    """A command on a terminal. Each method returns at the next prompt, or when the command has ended."""

    def __init__(self, command, rows=0):
        self.terminal, child = pty.openpty()
        termios.tcsetwinsize(child, (rows, 80 if rows else 0))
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
        self.last = text.decode().replace("\r", "")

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


def printed_step(step: str) -> str:
    return subprocess.check_output([PROGRAM, "learn", step], text=True, stdin=subprocess.DEVNULL)


def right(step: str) -> str:
    """The number of the right answer."""
    question, answer = printed_step(step).split("\nThe answer: ")
    offers = re.findall(r"(?m)^  (\d)  (.+)$", question)
    return next(key for key, offer in offers if " ".join(answer.split()).startswith(offer + "."))


def steps_in(output: str) -> list[str]:
    return re.findall(r"(?m)^(\d+\.\d)  ", output)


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


def test_a_merged_question_returns_if_one_of_its_parts_was_missed(file):
    question, merged = "What happens when a broker fails?", "How long does a failover take?"
    store(file, missed=[merged], reviews={question: review(3, 7)})
    assert question in Session(f"{OPEN} --limit 1").enter(KNEW).end()
    assert stored(file)["missed"] == []
    assert stored(file)["reviews"] == {question: review(3, 7), merged: review(1, 1)}


def test_no_two_questions_share_their_progress():
    assert not {wording for question in ENTRIES for wording in items(question, "also")} & set(ENTRIES)


def test_a_released_file_keeps_its_content(file):
    with tarfile.open(ROOT / "tests/released/8e1e34bc.tar.xz") as archive:
        file.write_bytes(archive.extractfile("8e1e34bc/progress.json").read())
    before = stored(file)
    assert "kafkasim run hot-key" in Session("drill --limit 1").enter([""]).end()
    Session(OPEN).enter(KNEW).end()
    assert stored(file) == before | {"format": 3, "exercises": {}, "reviews": {ESSENTIAL[0]: review(1, 1)}}


def test_a_released_file_keeps_its_reviews(file):
    with tarfile.open(ROOT / "tests/released/444d4955.tar.xz") as archive:
        file.write_bytes(archive.extractfile("444d4955/progress.json").read())
    before = stored(file)
    assert "1.3 " in Session("learn").enter([right("1.3")]).end()
    after = stored(file)
    assert after["done"] == [*before["done"], "log-or-queue"]
    assert (after["missed"], after["reviews"]) == (before["missed"], before["reviews"])


@pytest.mark.parametrize("release", ["2dc6a1a7", "085b4a05", "6fe4a219"])
def test_a_released_file_keeps_its_exercises(file, release):
    with tarfile.open(ROOT / f"tests/released/{release}.tar.xz") as archive:
        file.write_bytes(archive.extractfile(f"{release}/progress.json").read())
    before = stored(file)
    subprocess.run([PROGRAM, "exercise", "2", "--hint"], check=True, stdin=subprocess.DEVNULL, capture_output=True)
    before["exercises"]["status-goes-back"]["hints"] = 2
    assert stored(file) == before


@pytest.mark.parametrize("fields", [
    {"format": 4}, {"format": 3}, {"reviews": []}, {"reviews": {"a": 1}}, {"reviews": {"a": review(-1, 0)}},
    {"reviews": {"a": review(1, 2**63)}},
])
def test_a_damaged_or_newer_file_stays(file, fields):
    store(file, **fields)
    before = file.read_bytes()
    assert Session(OPEN).enter(KNEW + MISSED).end().count("warning:") == 1
    assert file.read_bytes() == before


@pytest.mark.parametrize(("step", "answered", "bookmark"), [
    ("5.1", [], "1.2"), ("5.1", ["5.1"], "1.2"), ("security", ["security"], "1.2"), ("1.1", ["1.1"], "1.2"),
    ("1.2", ["1.2"], "1.3"), ("5.1", ["5.1", "5.2"], "5.3"),
])
@pytest.mark.sampled(3)
def test_a_lookup_keeps_the_bookmark(step, answered, bookmark):
    Session("learn").enter([right("1.1")]).end()
    Session(f"learn {step}").enter([line for name in answered for line in (right(name), "")]).end()
    assert Session("learn").end().startswith(f"{bookmark} ")


@pytest.mark.parametrize("is_skipped", [False, True])
def test_a_missed_step_is_not_done_and_returns_until_its_answer_is_right(file: pathlib.Path, is_skipped: bool) -> None:
    miss = "" if is_skipped else "1" if right("1.1") != "1" else "2"
    session = Session("learn").enter([miss, "", right("1.2"), "", right("1.3"), "", miss, ""])
    session.end()
    assert steps_in(session.screen) == ["1.1", "1.2", "1.3", "1.1", "1.4"]
    assert (stored(file)["done"], stored(file)["missed"]) == (STEPS[1:3], [f"course/{STEPS[0]}"])
    assert subprocess.check_output([PROGRAM, "learn", "--list"], text=True).count("(missed)") == 1
    session = Session("learn").enter([right("1.1"), ""])
    session.end()
    assert steps_in(session.screen) == ["1.1", "1.4"]
    assert (set(stored(file)["done"]), stored(file)["missed"]) == (set(STEPS[:3]), [])
    assert Session("learn").end().startswith("1.4 ")


def test_a_missed_last_step_returns_before_the_course_ends(file: pathlib.Path) -> None:
    store(file, done=STEPS)
    session = Session(f"learn {STEPS[-1]}").enter([""])
    assert stored(file)["done"] == STEPS[:-1]
    session.enter(["", right(STEPS[-1]), ""]).end()
    assert len(steps_in(session.screen)) == 2
    assert stored(file)["done"] == STEPS


def screens_of(step: str, rows: int) -> list[str]:
    """Skips the question and tries the change. The screens lack the echo of the reply before them."""
    session = Session(f"learn {step}", rows)
    screens = [session.last]
    for reply in ("", "t", None):
        while "Enter: more" in screens[-1]:
            screens.append(session.enter([""]).last.partition("\n")[2])
        if reply is not None:
            screens.append(session.enter([reply]).last.partition("\n")[2])
    session.end()
    return screens


@pytest.mark.parametrize(("step", "rows"), [*((step, 24) for step in STEPS), ("4.2", 10), ("4.2", 30)])
@pytest.mark.sampled(6)
def test_each_screen_of_a_step_fits_the_terminal_and_no_line_is_missing(step: str, rows: int) -> None:
    screens, printed = screens_of(step, rows), printed_step(step).split("\nnext: ")[0]
    for screen in screens:
        assert len(screen.split("\n")) <= rows, screen
        assert max(map(len, screen.split("\n"))) <= 80, screen
    shown = iter("\n".join(screens).split("\n"))
    assert all(line in shown for line in printed.split("\n") if line)
    _, _, picture_and_question = printed.split("\n\nThe answer: ")[0].split("\n\n", 2)
    if picture_and_question.count("\n") + 2 <= rows:
        assert picture_and_question in next(screen for screen in screens if "Your answer" in screen)


def test_a_high_terminal_splits_no_step() -> None:
    assert len(screens_of("4.2", 60)) == 3


def test_a_term_opens_the_step_that_defines_it() -> None:
    assert printed_step("network partition") == printed_step("network-partition")


@pytest.mark.parametrize(("command", "count"), [("drill", 10), (OPEN, 10), (f"{OPEN} --limit 12", 12)])
def test_a_drill_asks_ten_questions_at_a_time(command: str, count: int) -> None:
    assert f"uestion 1 of {count}" in Session(command).end().replace(",", " ")


def test_the_next_drill_continues_after_the_ten_questions() -> None:
    session = Session(OPEN).enter(KNEW * 10)
    assert session.process.poll() == 0
    assert f"kafkasim {OPEN}" in session.end()
    assert ESSENTIAL[10] in Session(OPEN).end()


@pytest.mark.parametrize("seed", range(1, 9))
def test_the_open_questions_of_an_interview_are_essential_and_name_no_error(seed: int) -> None:
    listed = subprocess.check_output([PROGRAM, "drill", "--interview", "--list", "--seed", str(seed)], text=True)
    questions = re.findall(r"(?m)^ \d\d  (.+)$", listed.split("Open questions")[1])
    assert len(questions) == 5
    assert set(questions) <= set(ESSENTIAL)
    assert not [question for question in ESSENTIAL if re.search(r'[A-Z]_[A-Z]|Exception|"', question)]


@pytest.mark.parametrize("rows", [24, 40])
def test_the_last_screen_of_a_lesson_has_its_answer_and_its_harms(rows: int) -> None:
    command = "run acks-and-a-leader-crash"
    session = Session(command, rows)
    session.end()
    lines = session.last.split("\n")
    screen = "\n".join(lines[-rows:])
    assert all(text in screen for text in ("Answer: ", "then lost", "out of order", "write outage"))
    table = subprocess.check_output([PROGRAM, *command.split()], text=True).split("\nMeasurements")[1]
    for row in table.split("\n")[1:-2]:
        assert " ".join(row[14:].split()) in " ".join(session.last.split())
