"""No result depends on the text of a template. Both programs must be on the PATH.

kafkasim_without_wording prints "<ID>" for each message. Apart from those texts, its output must equal that of kafkasim.
With KAFKASIM_QUICK the test takes a fixed sample of the lessons. KAFKASIM_SEED adds one in 13, and no variable all.
"""

import json
import os
import pathlib
import re
import subprocess

import pytest

PROGRAMS = ("kafkasim", "kafkasim_without_wording")
MESSAGE = re.compile(r"<[a-z][\w.-]*>")
# The report divides the events into steps by the space that their sentences need. Each step selects its frames.
# A cause omits the paragraph of a rule that has no text.
LAYOUT = re.compile(r"/(diagram/(steps|frames)|causes/\d+/says)$")
MAX_PAGE_BYTES = 400_000  # kMaxBytes in page_data.cpp
CHAPTERS = pathlib.Path(__file__).resolve().parents[3] / "scenarios" / "chapters.txt"
LESSONS = re.findall(r"^[\w-]+$", CHAPTERS.read_text(), re.MULTILINE)
if "KAFKASIM_SEED" in os.environ:
    LESSONS = LESSONS[int(os.environ["KAFKASIM_SEED"]) % 13 :: 13]
SAMPLE = [
    "acks-and-a-leader-crash", "autocommit-crash-mid-batch", "F04-slower-than-max-poll-interval --variant as-it-comes",
    "counts-after-a-crash", "exactly-once-and-an-email", "zookeeper-is-unavailable", "librdkafka-retries",
    "failover-loses-acknowledged-records", "a-throttled-consumer", "dead-letters-twice", "expired-certificate",
]
QUESTIONS = [
    "power-loss-of-one-broker outage", "autocommit-crash-mid-batch", "exit-without-flush",
    "acks-and-a-leader-crash orders-0@42 --variant acks-1",
]


def differences(worded, bare, path=""):
    """Yields the paths at which two JSON values differ in more than the text of a message."""
    if LAYOUT.search(path):
        return
    if isinstance(worded, dict) and isinstance(bare, dict) and len(worded) == len(bare):
        for (key, value), (bare_key, bare_value) in zip(worded.items(), bare.items(), strict=True):
            yield from differences(key, bare_key, path)
            yield from differences(value, bare_value, f"{path}/{key}")
    elif isinstance(worded, list) and isinstance(bare, list) and len(worded) == len(bare):
        for index, pair in enumerate(zip(worded, bare, strict=True)):
            yield from differences(*pair, f"{path}/{index}")
    elif worded != bare and not (isinstance(worded, str) and isinstance(bare, str) and MESSAGE.search(bare)):
        yield f"{path}: {worded!r:.200} != {bare!r:.200}"


def results_of(program, arguments, folder):
    """The exit status of `run`, and the JSON files that it writes."""
    status = subprocess.run([program, "run", *arguments, "--out", folder], capture_output=True).returncode
    files = {str(path.relative_to(folder)): json.loads(path.read_text()) for path in sorted(folder.rglob("*.json"))}
    assert "result.json" in files
    return {"status": status, **files}


def size_of(value):
    return len(json.dumps(value, separators=(",", ":")))


def drop_limited_curves(worded, bare):
    """The texts count towards the size limit of a page. Its curves get fewer points if it would exceed that limit."""
    for name in filter(lambda name: name.endswith("page.json"), worded):
        pages = worded[name], bare[name]
        curves = [{key: page.pop(key, []) for key in ("partitions", "groups", "producers", "beside")} for page in pages]
        if max(map(size_of, pages)) + max(map(size_of, curves)) < 0.97 * MAX_PAGE_BYTES:
            for page, own in zip(pages, curves, strict=True):
                page.update(own)


def answer_of(program, arguments):
    done = subprocess.run([program, "why", *arguments, "--json", "--seeds", "1"], capture_output=True, check=True)
    return json.loads(done.stdout)


@pytest.mark.parametrize("arguments", SAMPLE if os.environ.get("KAFKASIM_QUICK") else SAMPLE + LESSONS)
@pytest.mark.sampled(4)
def test_run(arguments, tmp_path):
    worded, bare = (results_of(program, arguments.split(), tmp_path / program) for program in PROGRAMS)
    assert worded != bare
    drop_limited_curves(worded, bare)
    assert list(differences(worded, bare)) == []


@pytest.mark.parametrize("arguments", QUESTIONS)
@pytest.mark.sampled(2)
def test_why(arguments):
    worded, bare = (answer_of(program, arguments.split()) for program in PROGRAMS)
    assert worded != bare
    assert list(differences(worded, bare)) == []
