"""The figures of a sweep, and the option `--table` of `run`, `sweep` and `merge`. The program must be on the PATH."""
import csv
import io
import json
import math
import re
import subprocess
from pathlib import Path

import pytest

CRASH = """name: crash
start: warm
duration: 16s
topics: { orders: { partitions: 3 } }
producers: { app: { topic: orders, rate: 20/s, key: uniform(100), config: { acks: 1 } } }
consumers: { billing: { topics: [orders] } }
timeline: [{ id: kill, at: 2s, crash: broker 1 }]
"""
SLOW = """name: slow
start: warm
duration: 5s
topics: { orders: { partitions: 3 } }
producers: { app: { topic: orders, rate: 200/s, partition: round_robin } }
consumers: { billing: { topics: [orders], process: 10ms } }
"""
EARLY = """name: early
start: warm
duration: 8s
topics: { orders: { partitions: 2 } }
producers: { app: { topic: orders, rate: 100/s } }
consumers: { billing: { topics: [orders], commit: before, process: 12ms } }
timeline: [{ at: 5s, crash: billing/1, for: 2s }]
"""
OTHER_CLIENTS = """name: clients
duration: 6s
topics: { a: {}, b: {} }
producers: { p: { topic: a, rate: 20/s, instances: 2 } }
consumers: { g: { topics: [b] } }
pipelines: { copy: { from: [a], to: b } }
"""
ACKS = "--vary producers.app.config.acks=1,all"
COMMITS = "--vary consumers.billing.commit=before,sync --seeds 2"
MEMBERS = "--vary consumers.billing.members=1..3 --seeds 2"


@pytest.fixture(autouse=True)
def own_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def kafkasim(words: str, scenario: str = SLOW, status: int = 0) -> subprocess.CompletedProcess[str]:
    Path("s.yaml").write_text(scenario)
    done = subprocess.run(["kafkasim", *words.split()], capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stderr
    return done


def csv_rows(text: str) -> dict[str, dict[str, str]]:
    return {row["metric"]: row for row in csv.DictReader(io.StringIO(text))}


def printed_cells(text: str, label: str) -> list[str]:
    """The cells of the table's row with this label, or nothing."""
    found = re.search(rf"  {re.escape(label)}  +(.*)", text)
    return re.split(r"  +", found[1]) if found else []


def markdown_rows(text: str) -> list[list[str]]:
    return [[cell.strip() for cell in line[1:-1].split(" | ")] for line in text.splitlines() if line.startswith("| ")]


@pytest.mark.parametrize("scenario", [CRASH, EARLY, OTHER_CLIENTS])
def test_a_sweep_of_one_run_has_the_table_of_that_run(scenario: str) -> None:
    run, sweep = (csv_rows(kafkasim(f"{words} s.yaml --table csv", scenario).stdout)
                  for words in ("run", "sweep --seeds 1"))
    assert list(sweep.items()) == list(run.items())
    measures = json.loads(kafkasim("sweep s.yaml --seeds 1 --json", scenario).stdout)["measures"]
    assert {name: measures[name] for name in run} == {
        name: "not recovered" if row["value"] == "Inf" else json.loads(row["value"] or "null")
        for name, row in run.items()}


def test_a_client_that_has_not_recovered_has_an_infinite_time_in_each_csv_file() -> None:
    scenario = CRASH.replace("at: 2s", "at: 15s")
    for _ in range(2):  # the second run must recognize the table as its own
        kafkasim("run s.yaml --table run.csv", scenario)
    kafkasim("sweep s.yaml --seeds 2 --table sweep.csv --out out", scenario)
    for file, name, column in (("run.csv", "metric", "value"), ("sweep.csv", "metric", "value"),
                               ("out/runs.csv", "measure", "value"), ("out/summary.csv", "measure", "mean")):
        values = {row[name]: float(row[column] or "nan") for row in csv.DictReader(io.StringIO(Path(file).read_text()))}
        assert values["recovery(app)"] == math.inf, file


def test_the_rows_of_a_mirror_do_not_replace_those_of_the_summary() -> None:
    rows = csv_rows(kafkasim("sweep s.yaml --seeds 1 --table csv", SLOW + "mirror: {}\n").stdout)
    assert {"max(mirror_lag())", "peak_lag(billing)"} <= set(rows)


def test_a_sweep_prints_the_write_outage_of_the_summary() -> None:
    label = "write outage, longest"
    swept = kafkasim("sweep s.yaml --seeds 1 --vary timeline.kill.at=2s,15s --out out", CRASH).stdout
    assert printed_cells(swept, label)[0] == printed_cells(kafkasim("run s.yaml", CRASH).stdout, label)[0]
    assert "gap(app)" not in swept
    for name in ("runs.csv", "summary.csv", "runs.ndjson"):
        for metric in ("outage(app)", "p99_latency(app)", "run.throughput"):
            assert metric in Path("out", name).read_text()
        assert "gap(app)" not in Path("out", name).read_text()


def test_a_sweep_prints_the_rows_that_differ_and_names_the_others() -> None:
    text = kafkasim(f"sweep s.yaml {MEMBERS}").stdout
    lags = [int(cell.replace(",", "").split(".")[0]) for cell in printed_cells(text, "lag, peak")]
    assert lags[0] > 10 * lags[2]
    for label in ("acknowledged, then lost", "send to ack, median"):
        assert not printed_cells(text, label)
        assert label in " ".join(text.split())
    assert len(text.splitlines()) < 24
    assert "±" not in text
    assert "±" in kafkasim(f"sweep s.yaml {MEMBERS} --all").stdout


@pytest.mark.parametrize(("show", "is_named"), [
    ("", True),
    ("show: [redelivered(billing)]", True),
    ("show: [{ Gone: never_processed(billing) }]", False),
])
def test_no_sweep_hides_records_that_are_never_processed(show: str, is_named: bool) -> None:
    cells = printed_cells(kafkasim(f"sweep s.yaml {COMMITS}", EARLY + show).stdout, "never processed")
    assert [cell != "0" for cell in cells] == ([True, False] if is_named else [])


def test_show_and_expect_accept_figures_and_get_the_warnings_of_run() -> None:
    final_lag = SLOW + "show: [committed_lag(billing)]\n"
    [warning] = json.loads(kafkasim("run s.yaml --json", final_lag).stdout)["warnings"]
    assert warning["text"] in kafkasim("sweep s.yaml --seeds 1", final_lag).stderr
    scenario = SLOW + "show: [peak_committed_lag(billing)]\nexpect: [peak_lag(billing) < 10]\n"
    line = json.loads(kafkasim("sweep s.yaml --seeds 1 --json", scenario, status=1).stdout)
    assert line["measures"]["peak_committed_lag(billing)"] > 100


@pytest.mark.soak
def test_plot_draws_the_printed_figures_with_their_labels() -> None:
    kafkasim(f"sweep s.yaml {MEMBERS} --out out")
    first, others = kafkasim("plot out").stdout.splitlines()
    assert first == "out/overview.png"
    assert "Lag, peak" in Path("out/overview.svg").read_text()
    pictures = {Path(word).stem for word in others.split()}
    assert {"peak-lag-billing", "p99-end-to-end-billing"} <= pictures
    assert not {"never-processed-billing", "acked-app"} & pictures
    assert "lag, peak" in Path("out/peak-lag-billing.svg").read_text()


def test_the_overview_names_the_statistic_of_a_metric() -> None:
    show = 'show: ["latency(app, p99)", "max(committed_lag(billing))", "time_to_processed(billing, p50)"]\n'
    kafkasim(f"sweep s.yaml {MEMBERS} --out out", SLOW + show)
    kafkasim("plot out")
    picture = Path("out/overview.svg").read_text()
    assert "Committed lag, peak" in picture
    assert "Send to processed, median" in picture
    assert "Send to ack, median" not in picture


def test_many_clients_share_one_row() -> None:
    groups = ", ".join(f"g{i}: {{ topics: [orders], process: {6 + i}ms }}" for i in range(7))
    scenario = SLOW.replace("billing: { topics: [orders], process: 10ms }", groups)
    command = "sweep s.yaml --seeds 1 --vary producers.app.rate=10/s,200/s"
    assert re.findall(r"  lag, peak \((\w+)\)", kafkasim(command, scenario).stdout) == ["g6"]
    assert kafkasim(f"{command} --table csv", scenario).stdout.count("peak_lag(") == 7


def test_merge_prints_the_table_of_the_sweep() -> None:
    Path("part").write_text(kafkasim(f"sweep s.yaml {MEMBERS} --shard 0/1").stdout)
    for options in ("", "--all", "--table csv", "--table md"):
        assert kafkasim(f"merge part {options}").stdout == kafkasim(f"sweep s.yaml {MEMBERS} {options}").stdout


@pytest.mark.parametrize(("options", "columns"), [
    ("", ["value"]),
    (ACKS, ["1", "all"]),
    ("--seeds 2", ["min", "median", "max"]),
    (f"{ACKS} --seeds 2", [f"{acks} {name}" for acks in ("1", "all") for name in ("min", "median", "max")]),
])
def test_the_csv_of_a_run_has_plain_numbers(options: str, columns: list[str]) -> None:
    row = csv_rows(kafkasim(f"run s.yaml {options} --table csv", CRASH).stdout)["outage(app)"]
    assert [name.split("=")[-1] for name in row] == ["section", "label", "client", "metric", "unit", *columns]
    assert list(row.values())[:5] == ["pauses", "write outage, longest", "app", "outage(app)", "ms"]
    assert all(8000 < float(cell) < 12_000 for cell in list(row.values())[5:])


@pytest.mark.parametrize("command", [f"run s.yaml {ACKS}", f"run s.yaml {ACKS} --seeds 2", f"sweep s.yaml {MEMBERS}"])
def test_markdown_has_the_printed_cells(command: str) -> None:
    text = kafkasim(f"{command} --table t.md").stdout
    rows = markdown_rows(Path("t.md").read_text())
    assert len(rows) > 3
    is_short = "--seeds" not in command  # the summary of one run has fewer rows than the file
    matched = 0
    for _, label, *cells in rows[1:]:
        printed = [cell for cell in printed_cells(text, label) if not cell.startswith("(")]
        assert printed == cells[:len(printed)]
        assert printed or is_short
        matched += bool(printed)
    assert matched >= 3
    assert Path("t.md").read_text().startswith(kafkasim(f"{command} --table md").stdout)


@pytest.mark.parametrize("command", ["run s.yaml", "sweep s.yaml --seeds 1"])
def test_the_text_of_a_scenario_stays_text(command: str) -> None:
    scenario = SLOW + """show: [{ "=1+1": acked(app) }, { "<b>a|b [c](http://d) *e*": 0 - acked(app) }]\n"""
    rows = list(csv.DictReader(io.StringIO(kafkasim(f"{command} --table csv", scenario).stdout)))
    assert (rows[0]["label"], rows[1]["value"]) == ("'=1+1", "-1000")
    label = markdown_rows(kafkasim(f"{command} --table md", scenario).stdout)[2][1]
    assert label == r"&lt;b&gt;a\|b \[c\](http\://d) \*e\*"


@pytest.mark.parametrize("command", ["run s.yaml", "sweep s.yaml --seeds 1"])
@pytest.mark.parametrize("name", ["t.csv", "t.md"])
def test_only_an_earlier_table_is_replaced(command: str, name: str) -> None:
    kafkasim(f"{command} --table {name}")
    kafkasim(f"{command} --table {name}")
    for text in (Path(name).read_text() + "my note\n", "# Notes\n"):
        Path(name).write_text(text)
        assert kafkasim(f"{command} --table {name} --out out", status=2).stdout == ""
        assert Path(name).read_text() == text
        assert not Path("out").exists()


@pytest.mark.parametrize("words", [
    "run s.yaml --table t.txt", "run s.yaml --table absent/t.csv", "run s.yaml s.yaml --table csv",
    "run s.yaml --table csv --json", "run s.yaml --table md --quiet", "sweep s.yaml --table xml",
    "sweep s.yaml --table md --csv", "sweep s.yaml --table t.md --shard 0/2", "sweep s.yaml --table t.md --dry-run",
])
def test_a_wrong_request_is_an_error_before_the_run(words: str) -> None:
    done = kafkasim(words, status=2)
    assert done.stdout == ""
    assert [path.name for path in Path().iterdir()] == ["s.yaml"]


def test_a_printed_table_keeps_the_status_and_names_the_failed_expectation() -> None:
    done = kafkasim("run s.yaml --table csv", SLOW + "expect: [acked(app) == 0]\n", status=1)
    assert "acked(app) == 0" in done.stderr
    assert done.stdout.startswith("section,")


VARIANTS = SLOW + """variants: { one: {}, three: { consumers.billing.members: 3 } }
expect:
  - max(lag(billing)) < 100
  - three: lost(app) == 0
"""


@pytest.mark.parametrize(("options", "repeats"), [("", 1), ("--seeds 2", 3)])
def test_each_expectation_is_a_row_of_the_csv(options: str, repeats: int) -> None:
    for _ in range(2):  # the second run replaces the file
        kafkasim(f"run s.yaml --table t.csv {options}", VARIANTS, status=1)
    rows = {row[1]: row[5:] for row in csv.reader(Path("t.csv").read_text().splitlines()) if row[0] == "expectations"}
    assert rows == {"max(lag(billing)) < 100": ["FAIL"] * repeats + ["ok"] * repeats,
                    "lost(app) == 0": [""] * repeats + ["ok"] * repeats}


def test_each_expectation_is_a_row_of_the_summary_and_of_markdown() -> None:
    table = kafkasim("run s.yaml", VARIANTS, status=1).stdout.split("\nMeasurements")[1]
    rows = markdown_rows(kafkasim("run s.yaml --table md", VARIANTS, status=1).stdout)
    assert [cell.split()[0] for cell in rows[-2][2:4]] == ["FAIL", "ok"]
    assert printed_cells(table, "max(lag(billing)) < 100") == rows[-2][2:4]
    assert printed_cells(table, "lost(app) == 0") == rows[-1][2:4] == ["-", "ok (0)"]


def test_only_variants_with_the_same_faults_share_a_timeline() -> None:
    variants = "variants: { a: {}, b: { producers.app.config.acks: all }, c: { timeline.kill.crash: broker 2 } }\n"
    summary = kafkasim("run s.yaml", CRASH + variants).stdout
    parts = [part for part in summary.split("\n\n") if part.startswith("Timeline")]
    assert [re.findall(r"\b[abc]\b", part.splitlines()[0]) for part in parts] == [["a", "b"], ["c"]]
    assert [re.findall(r"Broker (\d) crashes", part) for part in parts] == [["1"], ["2"]]
