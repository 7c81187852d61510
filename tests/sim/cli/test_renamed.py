"""Each old name of stored data has a successor, and the changelog's command updates a scenario.

The program must be on the PATH.
"""

import json
import pathlib
import re
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
ROW = re.compile(r'^KAFKASIM_RENAMED\((\w+), "[^"]*", "[^"]*",\s+"([^"]*)"', re.MULTILINE)
SUCCESSORS = ROW.findall((ROOT / "sim/present/stored/older/renamed.inc").read_text())
SCENARIO = """name: test
start: warm
duration: 20s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
consumers: { g: { topics: [t] } }
"""


@pytest.fixture(autouse=True)
def scenario_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    pathlib.Path("s.yaml").write_text(SCENARIO)


def kafkasim(*words):
    return subprocess.run(["kafkasim", *words], capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=60)


def test_each_successor_exists():
    metrics, lessons = kafkasim("metrics").stdout + kafkasim("metrics", "figures").stdout, kafkasim("list", "--all")
    assert SUCCESSORS
    for kind, new in SUCCESSORS:
        assert kind not in ("metric", "figure_name") or re.search(rf"\b{new}\(", metrics), new
        assert kind != "lesson" or new in lessons.stdout, new


def test_the_two_lags_have_the_same_name_in_each_output():
    kafkasim("run", "s.yaml", "--out", "out", "--set", "show=[max(lag(g)), max(committed_lag(g))]")
    result = json.loads(pathlib.Path("out/result.json").read_text())
    figures = {row["name"]: row["value"] for row in result["measurements"]}
    # The group processes each record at once, and commits the 500 records of five seconds together.
    for name, low, high in (("lag", 1, 5), ("committed_lag", 490, 510)):
        rows = pathlib.Path(f"out/series/{name}.csv").read_text().splitlines()
        assert rows[0].split(",")[1] == "g"
        in_file = max(float(value) for row in rows[1:] if (value := row.split(",")[1]) != "NaN")
        assert low <= in_file <= high
        assert in_file == result[name]["g"]["peak"] == figures[f"peak_{name}"]
        assert in_file == result["shown_values"][f"max({name}(g))"]["value"]
    for row in result["measurements"]:
        assert row["metric"] is None or row["metric"].startswith(row["name"] + "(")


@pytest.mark.parametrize(("old", "new"), [
    ("expect: [lag(g) < 9, max(backlog(g)) > 1-lag(g,t-0)]",
     "expect: [committed_lag(g) < 9, max(lag(g)) > 1-committed_lag(g,t-0)]"),
    ("show: {lag: lag (g), backlog: backlog( g , t-0)}", "show: {lag: committed_lag (g), backlog: lag( g , t-0)}"),
    ("- time_lag(g) < partition_pause(g)", "- committed_time_lag(g) < rebalance_pause(g)"),
    ("- recovery(g) > recovery_first_fetch(g)", "- takeover(g) > takeover_first_fetch(g)"),
    ("""plots: [lag, waiting, "backlog",'partition-lag', lag(g)]""",
     """plots: [committed_lag, lag, "lag",'partition_committed_lag', committed_lag(g)]"""),
    ("plots: waiting  # one", "plots: lag  # one"),
    ("plots:\r\n- lag\r\n\r\n# two\r\n- backlog\r\nlabels: { p: lag }",
     "plots:\r\n- committed_lag\r\n\r\n# two\r\n- lag\r\nlabels: { p: lag }"),
    ("plots: [\n  lag,\n  waiting\n]", "plots: [\n  committed_lag,\n  lag\n]"),
    ('{"plots":["lag"],"topics":["lag"]}', '{"plots":["committed_lag"],"topics":["lag"]}'),
    ("- [committed_lag(g), peak_lag(g), position_lag(g), mirror_lag(), waiting(g)]", None),
    ("about: The lag (up to 5 s) and the recovery (after a crash).", None),
    ("cluster: { host: { recovery: 1MB/s }, config: { replica.lag.time.max.ms: 9 } }", None),
    ("consumers: { lag: { topics: [backlog, waiting] } }", None),
])
def test_the_command_of_the_changelog_updates_a_scenario(old, new):
    [command] = re.findall(r"perl -0pi .*?\*\.yaml", (ROOT / "docs/CHANGELOG.md").read_text(), re.DOTALL)
    pathlib.Path("s.yaml").write_bytes(old.encode())
    subprocess.run(["sh", "-c", command], check=True)
    assert pathlib.Path("s.yaml").read_bytes().decode() == (new or old)
