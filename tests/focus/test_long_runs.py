"""`run --focus`, runs that are stopped, and the reruns of `why`. The program must be on the PATH."""

import json
import signal
import subprocess
import time

import pytest

BASE = """name: long
duration: 20min
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 50/s, config: { acks: 1 } } }
consumers: { g: { topics: [t], process: 1ms } }
timeline:
  - { at: 10min, freeze: followers of t-0, for: 3s }
  - { at: 601s, crash: leader of t-0, for: 20s }
expect:
  - lost(p) > 0
  - sent(p) == 60000
"""
ENDLESS = ["--set", "duration=100h", "--set", "producers.p.rate=poisson(20000/s)", "--set", "consumers.g.process=1us"]


@pytest.fixture
def scenario(tmp_path):
    (tmp_path / "long.yaml").write_text(BASE)
    return str(tmp_path / "long.yaml")


def kafkasim(*words, status=0):
    done = subprocess.run(["kafkasim", *map(str, words)], capture_output=True, text=True, timeout=120)
    assert done.returncode == status, done.stdout + done.stderr
    return done


def test_focus_leaves_out_only_the_healthy_load(scenario, tmp_path):
    whole = json.loads(kafkasim("run", scenario, "--json").stdout)
    focused = json.loads(kafkasim("run", scenario, "--json", "--focus", "--out", tmp_path / "out").stdout)
    pauses = [(pause["begin_s"], pause["end_s"]) for pause in focused["left_out"]]
    left_out = sum(end - begin for begin, end in pauses)
    assert left_out > 1000
    assert not any(begin < 630 and end > 595 for begin, end in pauses)
    assert focused["records"]["p"]["sent"] == pytest.approx(50 * (1200 - left_out), abs=1)
    assert focused["records"]["p"]["lost"] == pytest.approx(whole["records"]["p"]["lost"], rel=0.5)
    assert [check["text"] for check in focused["expectations"]] == ["lost(p) > 0"]
    assert [check["text"] for check in focused["not_judged"]] == ["sent(p) == 60000"]
    assert json.loads(kafkasim("run", tmp_path / "out", "--json").stdout)["fingerprint"] == focused["fingerprint"]


@pytest.mark.parametrize(
    "change",
    [
        "consumers.g.process=25ms",
        "consumers.g.poll.every=20s",  # only the run shows this backlog
        "producers.p.rate=[{ for: 5min, rate: 10/s..90/s }]",
        "producers.p.count=1000",
        "topics.t.config.retention.ms=60000",
        "topics.t.config.cleanup.policy=compact",
        "cluster.config.offsets.retention.minutes=5",
    ],
)
def test_focus_refuses_what_needs_the_whole_time(scenario, change):
    assert "--focus" in kafkasim("run", scenario, "--focus", "--set", change, status=2).stderr


def test_why_uses_the_same_cut_for_a_long_run(scenario):
    words = ["why", scenario, "lost", "--json", "--seeds", "1", "--set", "producers.p.rate=100/s"]
    answer = kafkasim(*words).stdout
    assert json.loads(answer)["reruns_left_out_s"] > 1000


def test_a_timeout_leaves_a_partial_result(scenario, tmp_path):
    done = kafkasim("run", scenario, *ENDLESS, "--timeout", "500ms", "--json", "--out", tmp_path / "out", status=4)
    result = json.loads(done.stdout)
    assert result == json.loads((tmp_path / "out" / "result.json").read_text())
    assert (result["verdict"], result["partial"]["reason"]) == ("partial", "timeout")
    assert (result["expectations"], len(result["not_judged"])) == ([], 2)
    assert [entry.split()[0] for entry in result["partial"]["entries_not_applied"]] == ["freeze", "crash"]
    sent = result["records"]["p"]["sent"]
    assert sent == result["records"]["p"]["acked"] == pytest.approx(20000 * result["partial"]["stopped_at_s"], rel=0.2)
    kafkasim("report", tmp_path / "out", "-o", tmp_path / "report.html")
    assert "partial" in (tmp_path / "report.html").read_text()
    assert "partial" in kafkasim("run", tmp_path / "out", "--timeout", "100ms", "--quiet", status=4).stderr


def test_ctrl_c_leaves_a_partial_result_and_keeps_an_earlier_one(scenario, tmp_path):
    kafkasim("run", scenario, "--focus", "--out", tmp_path / "out")
    earlier = (tmp_path / "out" / "result.json").read_text()
    words = ["kafkasim", "run", scenario, *ENDLESS, "--json", "--out", tmp_path / "out"]
    deadline = time.time() + 30
    with subprocess.Popen([*words, "--timeout", "40s"], stdout=subprocess.PIPE) as process:
        while not list((tmp_path / "out").glob(".kafkasim-*/events.*")):
            assert process.poll() is None and time.time() < deadline
            time.sleep(0.05)
        process.send_signal(signal.SIGINT)
        assert json.load(process.stdout)["partial"]["reason"] == "interrupt"
        assert process.wait() == 130
    assert (tmp_path / "out" / "result.json").read_text() == earlier


@pytest.mark.parametrize(("rate", "warns"), [("50/s", False), ("poisson(200000/s)", True)])
def test_check_warns_of_gigabytes(scenario, rate, warns):
    done = kafkasim("check", scenario, "--set", f"producers.p.rate={rate}", "--set", "producers.p.key=uniform(1000)")
    assert (" GB " in done.stderr) == warns
