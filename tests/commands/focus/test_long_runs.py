"""`run --focus`, runs that are stopped, and the reruns of `why`. The program must be on the PATH."""

import csv
import functools
import json
import signal
import subprocess
import time

import pytest

BASE = """name: long
duration: 20min
topics: { t: {} }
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


def answer_of(*words, status=0):
    return json.loads(kafkasim(*words, "--json", status=status).stdout)


def test_focus_leaves_out_only_the_healthy_load(scenario, tmp_path):
    whole = json.loads(kafkasim("run", scenario, "--json").stdout)
    focused = json.loads(kafkasim("run", scenario, "--json", "--focus", "--out", tmp_path / "out", status=4).stdout)
    pauses = [(pause["begin_s"], pause["end_s"]) for pause in focused["left_out"]]
    left_out = sum(end - begin for begin, end in pauses)
    assert left_out > 1000
    assert not any(begin < 630 and end > 595 for begin, end in pauses)
    assert focused["records"]["p"]["sent"] == pytest.approx(50 * 1200, abs=1)
    assert focused["partitions"]["t-0"]["log_end"] < 50 * (1200 - left_out)
    assert focused["records"]["p"]["lost"] == pytest.approx(whole["records"]["p"]["lost"], rel=0.5)
    assert [check["text"] for check in focused["expectations"]] == ["lost(p) > 0"]
    assert [check["text"] for check in focused["not_judged"]] == ["sent(p) == 60000"]
    assert focused["verdict"] == "not_judged"
    assert answer_of("run", tmp_path / "out", status=4)["fingerprint"] == focused["fingerprint"]


BUSY = """name: busy
duration: 3min
topics: { t: { partitions: 3 }, other: {} }
producers:
  p: { topic: t, instances: 2, rate: poisson(100/s), key: uniform(1000) }
  q: { topic: other, rate: 20/s, stop: 1min }
consumers: { g: { topics: [t], members: 2, process: 1ms, config: { auto.offset.reset: earliest } } }
timeline: [{ at: 90s, crash: leader of t-0, for: 10s }]
show:
  - acked(t)
  - delivered(g, t)
  - throughput(p)
  - latency(p, p90)
  - lost(p)
  - acked(t-0)
  - high_watermark(t-0)
  - acked(p) from 30s to 60s
"""


@pytest.fixture(scope="module")
def busy(tmp_path_factory):
    """A folder with the scenario, and with its results `whole` and `focused`."""
    folder = tmp_path_factory.mktemp("busy")
    (folder / "busy.yaml").write_text(BUSY)
    kafkasim("run", folder / "busy.yaml", "--out", folder / "whole")
    kafkasim("run", folder / "busy.yaml", "--out", folder / "focused", "--focus")
    return folder


def stored(folder, file):
    return [json.loads((folder / run / file).read_text()) for run in ("whole", "focused")]


@pytest.mark.parametrize(
    ("path", "tolerance"),
    [
        ("records.q.acked", 0.001),  # an even rate
        ("records.total.sent", 0.02),  # four standard deviations of the Poisson arrivals
        ("records.total.in_log", 0.02),
        ("delivery.g.processed", 0.02),
        ("delivery.g.once", 0.02),
        ("delivery.g.not_meant", 0.001),  # the records of q
        ("latency.produce.p/1.count", 0.03),
        ("latency.produce.p/1.p50_ms", 0.05),
        ("latency.produce.p/1.p90_ms", 0.05),
        ("latency.split.p/1.client_queue.p50_ms", 0.05),
        ("latency.time_to_processed.g.p50_ms", 0.05),
        ("after_start_up.g.first_delivery_p50_ms", 0.05),
        ("shown_values.acked(t).value", 0.02),
        ("shown_values.delivered(g, t).value", 0.02),
        ("shown_values.throughput(p).value", 0.02),
        ("shown_values.latency(p, p90).value", 0.05),
    ],
)
def test_focus_estimates_the_figures_of_the_whole_run(busy, path, tolerance):
    whole, focused = (functools.reduce(dict.get, path.split("."), result) for result in stored(busy, "result.json"))
    assert focused == pytest.approx(whole, rel=tolerance)


def test_the_estimates_agree_with_each_other(busy):
    result = stored(busy, "result.json")[1]
    assert sum(pause["end_s"] - pause["begin_s"] for pause in result["left_out"]) > 60
    for name, latency in result["latency"]["produce"].items():
        assert latency["count"] == result["records"][name]["acked"]
    acked = result["records"]["p/1"]["acked"] + result["records"]["p/2"]["acked"]
    assert acked == result["delivery"]["g"]["once"] == result["latency"]["time_to_processed"]["g"]["count"]
    flows = stored(busy, "series/flow.json")[1]["clients"]
    assert {flow["name"]: sum(row[2] for row in flow["latency"]) for flow in flows}["g"] == acked


def test_each_value_is_measured_marked_or_absent(busy):
    whole, focused = stored(busy, "result.json")
    kinds = ["absent" if shown["value"] is None else "estimate" if "estimate" in shown else "measured"
             for shown in focused["shown_values"].values()]
    assert kinds == 4 * ["estimate"] + ["measured"] + 3 * ["absent"]
    marked = {row["name"] for row in focused["measurements"] if "estimate" in row}
    assert {"acked", "processed", "median_latency", "p99_end_to_end"} <= marked
    assert not {"lost", "outage", "max_latency"} & marked
    assert "estimates" not in whole and not any("estimate" in row for row in whole["measurements"])


def test_the_series_have_the_estimates(busy):
    def omitted_rows(file):
        rows = list(csv.DictReader((busy / "focused" / "series" / file).read_text().splitlines()))
        return [row for row in rows if row["load left out (--focus)"] == "1"][1:5]

    assert [float(row["q acked"]) for row in omitted_rows("throughput.csv")] == 4 * [20]
    assert all(5 < float(row["q p50_ms"]) < 10 for row in omitted_rows("latency.csv"))  # linger.ms is 5
    assert [row["g"] for row in omitted_rows("lag.csv")] == 4 * ["NaN"]


@pytest.mark.parametrize(("command", "file", "mark"), [("plot", "busy.svg", ">estimated<"),
                                                       ("report", "busy.html", "with estimates")])
def test_plot_and_report_can_focus(busy, command, file, mark):
    kafkasim(command, busy / "busy.yaml", "--focus", "-o", busy / file)
    assert mark in (busy / file).read_text()


def test_the_table_marks_the_estimates(busy):
    words = ["run", busy / "busy.yaml", "--focus", "--table"]
    rows = csv.DictReader(kafkasim(*words, "csv").stdout.splitlines())
    is_marked = {row["metric"]: row["label"].endswith("(estimate)") for row in rows}
    assert is_marked["acked(p)"] and not is_marked["lost(p)"]
    assert any("acked(t)" in line and "~" in line for line in kafkasim(*words, "md").stdout.splitlines())


@pytest.mark.parametrize("length", [4, 6, 8])
def test_the_end_of_a_backlog_is_not_copied(tmp_path, length):
    """The freeze makes no rebalance, and its backlog drains for several seconds."""
    (tmp_path / "drain.yaml").write_text(f"""name: drain
start: warm
duration: 10min
topics: {{ t: {{}} }}
producers: {{ p: {{ topic: t, rate: 50/s }} }}
consumers: {{ g: {{ topics: [t], process: 10ms }} }}
timeline: [{{ at: 20s, freeze: g/1, for: {length}s }}]
""")
    result = answer_of("run", tmp_path / "drain.yaml", "--focus")
    assert result["left_out"]
    assert result["latency"]["time_to_processed"]["g"]["p90_ms"] < 20  # at most 16 s of 600 s are delayed


@pytest.mark.soak
def test_each_command_marks_a_focused_result(scenario, tmp_path):
    out = tmp_path / "out"
    caveat = answer_of("run", scenario, "--focus", "--out", out, status=4)["caveat"]
    why = answer_of("why", out, "lost", "--seeds", "1")
    fixes = [change for change in why["changes"] if "saved" in change]
    assert why["caveat"] == caveat and fixes and all(fix["unconfirmed"] for fix in fixes)
    assert caveat in kafkasim("why", out, "skipped").stdout
    assert caveat in kafkasim("compare", out, out).stdout
    assert answer_of("state", out, "--at", "1min")["caveat"]
    assert answer_of("state", out, "--at", "1min", "--group", "g")["caveat"]
    assert "sent(p) == 60000" in kafkasim("run", scenario, "--focus", "--seeds", "2", status=4).stdout
    kafkasim("plot", out, "--from", "590s", "--to", "640s", "-o", tmp_path / "plot.svg")
    assert caveat in (tmp_path / "plot.svg").read_text()


@pytest.mark.parametrize(
    ("expectations", "status"),
    [
        ("[lost(p) > 0]", 0),
        ("[lost(p) == 0, sent(p) > 100]", 1),
        ("[lost(p) > 0, sent(p) > 100]", 4),
        ("[{ any: [[lost(p) == 0], [sent(p) < 60000]] }]", 4),
        ("[max(indeterminate(p)) < 10000]", 4),
        ("[gap(p) < 1s from 2min to 3min]", 4),
        ("[gap(p) < 1min, gap(p) > 1ms]", 0),
        ("[gap(p) between 1ms and 1min]", 4),  # a healthy cluster also waits for milliseconds
        ("[max(committed_lag(g)) > 10]", 0),
        ("[max(committed_lag(g)) < 10]", 1),
        ("[max(committed_lag(g)) < 10000]", 4),  # the whole run can have a higher peak
        ("[lost(p) < 60]", 4),  # another seed can lose a few more
        ("[skipped(g) == 0]", 4),  # no setting rules it out
        ("[unread(g) < 10000]", 4),  # it fails with a high peak at any time
    ],
)
@pytest.mark.sampled(3)
def test_only_a_judged_expectation_passes(scenario, expectations, status):
    with open(scenario, "w") as file:
        file.write(BASE.split("expect:")[0] + f"expect: {expectations}\n")
    kafkasim("run", scenario, "--focus", status=status)


def test_the_csv_has_the_time_without_load(scenario):
    pauses = answer_of("run", scenario, "--focus", status=4)["left_out"]
    left_out = sum(pause["end_s"] - pause["begin_s"] for pause in pauses)
    rows = list(csv.DictReader(kafkasim("run", scenario, "--focus", "--table", "csv", status=4).stdout.splitlines()))
    assert "--focus" in rows[0]["label"] and float(rows[0]["value"]) == pytest.approx(1000 * left_out)
    assert [row["value"] for row in rows if row["section"] == "expectations"] == ["ok", "not judged"]


QUIET = """name: quiet
duration: 100s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, key: uniform(100) } }
consumers: { g: { topics: [t] } }
timeline: [{ at: 70s, crash: leader of t-0, for: 5s }]
"""


@pytest.mark.parametrize(
    "change",
    [
        None,
        "consumers.g.process=125ms",
        "consumers.g.process=lognormal(2ms, p99 200ms)",
        "consumers.g.poll.every=20s",
        "consumers.g.commit=sync.record",
        "consumers.g.config.max.poll.records=1",
        "producers.p.rate=[{ for: 5min, rate: 10/s..90/s }]",
        "consumers.g={ topics: [t], process: 60ms, config: { auto.commit.interval.ms: 1000 } }",  # commits drift
        "producers.p.key=sequence(1000)",
        "producers.p.burst=600",
        "producers.other={ topic: t, rate: 10/s, key: uniform(100), client: librdkafka }",  # it hashes keys differently
        "producers.p.count=1000",
        "producers.p.value.size=100KB",  # the log recovery takes long
        "topics.t.config.retention.ms=60000",
        "topics.t.config.cleanup.policy=compact",
        "cluster.config.offsets.retention.minutes=5",
        "cluster.network.clients=+25ms",
    ],
)
@pytest.mark.sampled(4)
def test_focus_keeps_the_load_unless_all_is_steady(tmp_path, change):
    (tmp_path / "quiet.yaml").write_text(QUIET)
    words = ["run", tmp_path / "quiet.yaml", *(["--set", change] if change else [])]
    focused = answer_of(*words, "--focus")
    is_whole = focused["fingerprint"] == answer_of(*words)["fingerprint"]
    assert is_whole == ("load_kept_because" in focused) == (change is not None)


@pytest.mark.parametrize(("key", "is_kept"), [("", True), (", key: uniform(1000)", False)])
def test_records_without_keys_can_overload_one_member(tmp_path, key, is_kept):
    (tmp_path / "two.yaml").write_text(f"""name: two members
duration: 1min
topics: {{ t: {{ partitions: 2 }} }}
producers: {{ p: {{ topic: t, rate: 2/s{key} }} }}
consumers: {{ g: {{ topics: [t], members: 2, process: 590ms, commit: sync }} }}
""")
    assert ("load_kept_because" in answer_of("run", tmp_path / "two.yaml", "--focus")) == is_kept


@pytest.mark.parametrize(("acks", "status"), [("all", 0), ("1", 4)])
def test_only_a_guaranteed_zero_passes(tmp_path, acks, status):
    (tmp_path / "quiet.yaml").write_text(QUIET + "expect: [lost(p) == 0]\n")
    kafkasim("run", tmp_path / "quiet.yaml", "--focus", "--set", f"acks={acks}", status=status)


@pytest.mark.parametrize(("keys", "is_kept"), [("", True), (", client: librdkafka", False)])
def test_focus_keeps_the_load_of_a_producer_that_stays_on_a_partition(tmp_path, keys, is_kept):
    text = QUIET.replace("t: {}", "t: { partitions: 3 }").replace(", key: uniform(100)", keys)
    (tmp_path / "three.yaml").write_text(text)
    assert ("load_kept_because" in answer_of("run", tmp_path / "three.yaml", "--focus")) == is_kept


@pytest.mark.parametrize("fault", ["isolate: broker 1", "restart: g, down: 220s", "restart: p, down: 220s"])
def test_focus_keeps_the_load_while_a_fault_lasts(tmp_path, fault):
    (tmp_path / "cut.yaml").write_text(QUIET.replace("crash: leader of t-0, for: 5s", fault))
    pauses = answer_of("run", tmp_path / "cut.yaml", "--focus", "--set", "duration=5min")["left_out"]
    assert pauses and all(pause["end_s"] < 70 for pause in pauses)


@pytest.mark.parametrize(
    "lines",
    [
        # A partition without a record has no committed offset.
        """topics: { t: { partitions: 30 } }
producers: { p: { topic: t, rate: 2/s, key: uniform(1000) } }
consumers: { g: { topics: [t], client: librdkafka } }
timeline: [{ at: 5min, crash: g, for: 30s }]
expect: [skipped(g) == 0]""",
        # The crash hits the record of 300.667 s while it lingers.
        """topics: { t: {} }
producers: { p: { topic: t, rate: 1.5/s, phase: 0s, config: { linger.ms: 100 } } }
timeline: [{ at: 300.72s, crash: p }]
expect: [lost_unacked(p) == 1]""",
    ],
)
def test_a_fault_meets_the_same_state_as_in_a_whole_run(tmp_path, lines):
    (tmp_path / "same.yaml").write_text(f"name: same\nduration: 6min\n{lines}\n")
    [whole] = answer_of("run", tmp_path / "same.yaml")["expectations"]
    focused = answer_of("run", tmp_path / "same.yaml", "--focus", status=4)  # it judges no such small count
    assert focused["left_out"]
    assert [check["value"] for check in focused["not_judged"]] == [whole["value"]]


@pytest.mark.soak
def test_why_confirms_the_fixes_of_focused_reruns(scenario):
    faster = ["--set", "producers.p.rate=100/s"]
    answer = answer_of("why", scenario, "lost", "--seeds", "1", *faster)
    assert answer["reruns_left_out_s"] > 1000
    fix = next(change for change in answer["changes"] if "saved" in change and "unconfirmed" not in change)
    whole = answer_of("run", scenario, *faster, "--set", fix["set"], status=1)
    assert whole["records"]["p"]["lost"] == 0
    assert 1000 * fix["after"]["produce_p99_s"] == pytest.approx(whole["latency"]["produce"]["p"]["p99_ms"])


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


def test_a_run_that_stops_without_load_has_the_rate_of_its_producer(tmp_path):
    """The idle time of librdkafka is never skipped, so the timeout ends the run within its one omitted period."""
    (tmp_path / "day.yaml").write_text("""name: day
duration: 24h
topics: { t: {} }
producers: { p: { topic: t, rate: 50/s, client: librdkafka } }
consumers: { g: { topics: [t], members: 20, client: librdkafka, config: { auto.offset.reset: earliest } } }
show: [throughput(p)]
""")
    result = answer_of("run", tmp_path / "day.yaml", "--focus", "--timeout", "1s", status=4)
    assert result["left_out"][-1]["end_s"] == result["partial"]["stopped_at_s"]
    assert result["shown_values"]["throughput(p)"]["value"] == pytest.approx(50, rel=0.02)


def test_state_and_plot_end_where_the_run_stopped(scenario, tmp_path):
    out = tmp_path / "out"
    stop = answer_of("run", scenario, *ENDLESS, "--timeout", "500ms", "--out", out, status=4)["partial"]["stopped_at_s"]
    half = f"{int(500 * stop)}ms"
    assert answer_of("state", out, "--at", half)["caveat"]
    kafkasim("state", out, "--at", f"{int(stop) + 1}s", status=2)
    kafkasim("plot", out, "--from", "0s", "--to", half, "-o", tmp_path / "plot.svg")
    assert "partial" in (tmp_path / "plot.svg").read_text()


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM])
def test_a_signal_leaves_a_partial_result_and_keeps_an_earlier_one(scenario, tmp_path, stop):
    report = tmp_path / "report.html"
    kafkasim("run", scenario, "--focus", "--out", tmp_path / "out", "--report", report, status=4)
    earlier_report = report.read_bytes()
    earlier = (tmp_path / "out" / "result.json").read_text()
    words = ["kafkasim", "run", scenario, *ENDLESS, "--json", "--out", tmp_path / "out", "--report", report]
    deadline = time.time() + 30
    with subprocess.Popen([*words, "--trace", "--timeout", "40s"], stdout=subprocess.PIPE) as process:
        while not list((tmp_path / "out").glob(".kafkasim-*/events.*")):
            assert process.poll() is None and time.time() < deadline
            time.sleep(0.05)
        process.send_signal(stop)
        assert json.load(process.stdout)["partial"]["reason"] == "interrupt"
        assert process.wait() == 130
    assert (tmp_path / "out" / "result.json").read_text() == earlier
    assert report.read_bytes() == earlier_report


@pytest.mark.parametrize(("rate", "warns"), [("50/s", False), ("poisson(200000/s)", True)])
def test_check_warns_of_gigabytes(scenario, rate, warns):
    done = kafkasim("check", scenario, "--set", f"producers.p.rate={rate}", "--set", "producers.p.key=uniform(1000)")
    assert (" GB " in done.stderr) == warns
