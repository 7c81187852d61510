"""The plots, the report and the time series have the summary's figures. The program must be on the PATH."""

import csv
import json
import re
import shutil
import subprocess
import tarfile
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

RELEASED = Path(__file__).parents[2] / "released"
CRASH = """name: crash
start: warm
duration: 40s
topics: { orders: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers: { app: { topic: orders, rate: 500/s, config: { acks: 1 } } }
consumers: { billing: { topics: [orders], members: 3 } }
timeline: [{ at: 10s, crash: broker 1, for: 15s }]
"""
OUTAGE = """name: timeout
start: warm
duration: 30s
topics: { orders: { partitions: 1 } }
producers: { checkout: { topic: orders, rate: 100/s } }
timeline: [{ at: 5s, crash: leader of orders-0, for: 20s }]
"""
HASTY = "{ producers.checkout.config: { delivery.timeout.ms: 1500, request.timeout.ms: 1000 } }"
needs_gnuplot = pytest.mark.skipif(not shutil.which("gnuplot"), reason="gnuplot is not installed")


def kafkasim(*arguments: str | Path) -> str:
    return subprocess.run(["kafkasim", *arguments], check=True, capture_output=True, text=True).stdout


def record(folder: Path, scenario: str) -> tuple[Path, str]:
    """The result directory and the summary."""
    (folder / "s.yaml").write_text(scenario)
    return folder / "out", kafkasim("run", folder / "s.yaml", "--out", folder / "out")


def test_a_result_with_skipped_records_that_no_figure_counts_has_its_page(tmp_path: Path) -> None:
    result, summary = record(tmp_path, """
name: A member is frozen before its first commit
duration: 30s
topics: { orders: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers:
  shop:
    topic: orders
    rate: 50/s
    instances: 2
    key: uniform(50)
    config: { enable.idempotence: false, request.timeout.ms: 2000 }
consumers:
  billing: { topics: [orders], members: 2, config: { session.timeout.ms: 6000, heartbeat.interval.ms: 2000 } }
timeline: [{ at: 10550ms, freeze: billing/1, for: 6s }]
""")
    assert "skips" in summary
    assert (result / "page.json").exists()


def amounts(result: Path) -> dict[str, float]:
    """By the metric of each figure."""
    return {row["metric"]: row["value"] for row in json.loads((result / "result.json").read_text())["measurements"]}


def plot_texts(result: Path, *options: str) -> list[str]:
    picture = result.parent / "picture.svg"
    kafkasim("plot", result, "-o", picture, *options)
    return ["".join(node.itertext()).strip() for node in ElementTree.parse(picture).iterfind(".//{*}text")]


def report_runs(result: Path) -> list[dict[str, Any]]:
    page = result.parent / "report.html"
    process = subprocess.run(["kafkasim", "report", result, "-o", page], capture_output=True, text=True, check=False)
    assert process.returncode == 0, process.stderr
    return json.loads(re.findall(r'id="data">(.*?)</script>', page.read_text(), re.DOTALL)[0])["runs"]


def column(file: Path, name: str) -> list[float]:
    return [float(row[name]) for row in csv.DictReader(file.read_text().splitlines()) if row[name] != "NaN"]


def test_the_series_reach_the_peaks_of_the_summary(tmp_path: Path) -> None:
    result, _ = record(tmp_path, CRASH)
    figures, series = amounts(result), result / "series"
    assert max(column(series / "committed_lag.csv", "billing")) == figures["peak_committed_lag(billing)"]
    assert column(series / "committed_lag.csv", "billing")[-1] == 0
    assert max(column(series / "lag.csv", "billing")) == figures["peak_lag(billing)"]
    assert max(column(series / "records.csv", "app at_risk")) == figures["at_risk(app)"]
    for file, client, figure in (("latency", "app", "max_latency"), ("first_delivery", "billing", "max_end_to_end")):
        peak = max(column(series / f"{file}.csv", f"{client} max_ms"))
        assert peak / 1000 == pytest.approx(figures[f"{figure}({client})"])


@needs_gnuplot
def test_no_text_of_the_default_picture_is_below_11_pixels_at_a_width_of_830(tmp_path: Path) -> None:
    for lesson in ("acks-and-a-leader-crash", "one-slow-record"):
        kafkasim("plot", lesson, "-o", tmp_path / "p.svg")
        sizes = [float(node.attrib["font-size"]) for node in ElementTree.parse(tmp_path / "p.svg").iter()
                 if "font-size" in node.attrib]
        assert min(sizes) * 830 / 1920 >= 11


@needs_gnuplot
def test_no_plot_adds_the_records_in_the_producer_to_the_lag(tmp_path: Path) -> None:
    result, _ = record(tmp_path, CRASH)
    figures = amounts(result)
    group = next(c for c in json.loads((result / "series/flow.json").read_text())["clients"] if c["kind"] == "group")
    total = max(in_producer + in_log for _, in_producer, in_log, *_ in group["waiting"])
    assert total > figures["peak_lag(billing)"] + 500
    default, committed = " ".join(plot_texts(result)), " ".join(plot_texts(result, "--plot", "committed_lag"))
    assert f"lag {figures['peak_lag(billing)']:,}" in default and f"{total:,}" not in default
    assert f"committed lag, peak {figures['peak_committed_lag(billing)']:,}" in committed


@needs_gnuplot
@pytest.mark.parametrize("options", [[], ["--plot", "throughput"], ["--plot", "durability"], ["--plot", "ordering"]])
def test_a_plot_states_a_harm_once(tmp_path: Path, options: list[str]) -> None:
    result, _ = record(tmp_path, OUTAGE + f"variants: {{ hasty: {HASTY} }}")
    failed = amounts(result / "hasty")["failed(checkout)"]
    assert failed > 0
    assert " ".join(plot_texts(result, *options)).count(f"sends that failed: {failed:,}") == 1


@needs_gnuplot
def test_the_bars_of_many_variants_start_with_the_most_serious_figure(tmp_path: Path) -> None:
    patient = ", ".join(f"v{i}: {{ producers.checkout.config.buffer.memory: {i + 1}0000000 }}" for i in range(5))
    texts = plot_texts(record(tmp_path, OUTAGE + f"variants: {{ {patient}, hasty: {HASTY} }}")[0])
    assert "sends that failed" in texts and not any("send to ack" in text for text in texts)


def test_a_variant_with_failed_sends_is_worse_although_it_is_faster(tmp_path: Path) -> None:
    result, _ = record(tmp_path, OUTAGE + f"variants: {{ patient: {{}}, hasty: {HASTY} }}")
    assert amounts(result / "hasty")["max_latency(checkout)"] < amounts(result / "patient")["max_latency(checkout)"] / 2
    runs = report_runs(result)
    trends = {(run["label"], other["label"]): change["trend"]
              for run in runs for other, change in zip(runs, run["changes"], strict=True)}
    assert (trends["patient", "hasty"], trends["hasty", "patient"]) == ("worse", "better")
    assert runs[0]["figures"][runs[0]["differing"][0]]["name"] == "failed"


def test_the_report_has_the_rows_of_the_standard_table(tmp_path: Path) -> None:
    result, _ = record(tmp_path, CRASH)
    (run,) = report_runs(result)
    stored = json.loads((result / "result.json").read_text())["measurements"]
    # The producer and the group both have a recovery time.
    rows = [row["label"] + (f" ({row['client']})" if row["name"] == "recovery" else "")
            for row in stored if row["in_summary"]]
    assert len(rows) > 10
    assert [figure["label"] for figure in run["figures"]] == rows


@pytest.mark.parametrize("release", ["881f1ef", "8e1e34bc", "75ce8e64", "444d4955", "2dc6a1a7", "085b4a05", "6fe4a219"])
@pytest.mark.sampled(3)
def test_the_report_of_an_earlier_release_has_its_figures(tmp_path: Path, release: str) -> None:
    with tarfile.open(RELEASED / f"{release}.tar.xz") as archive:
        archive.extractall(tmp_path)
    result = tmp_path / release / "result"
    stored = json.loads((result / "acks-all/result.json").read_text())
    shown = {figure["name"]: figure["value"] for figure in report_runs(result)[0]["figures"]}
    for name in ("acked", "failed", "lost"):
        assert shown[name] == str(stored["records"]["checkout"][name])
    assert shown["unread"] == str(stored["delivery"]["billing"]["unread"])
