#!/usr/bin/env python3
"""Runs the lessons, and compares each figure that appears in more than one output.

The outputs are the summary, result.json, the CSV and .hgrm files, metrics.om, the report's data and the metrics that
`show` evaluates. A figure in result.json is the reference. No sample may exceed a peak.
"""
import argparse
import bisect
import collections
import concurrent.futures
import csv
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import yaml
from printed_table import cells, number, printed_value

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE_TIME = 1.1e-5  # the report's data has times in steps of 10 us
PEAKS_IN_TEXTS = {  # by the section of result.json that has the peak
    "lag": r"group (\S+) .*?(?:has a peak lag of|its lag peaked at) ([\d,]+)",
    "committed_lag": r"group (\S+) has a peak lag of .*?\(committed lag: ([\d,]+)",
}


def columns(path):
    """{name: values} of a CSV file of numbers. NaN becomes None."""
    with path.open() as file:
        names, *rows = csv.reader(file)
    return {name: [None if row[i] == "NaN" else float(row[i]) for row in rows] for i, name in enumerate(names)}


def peak(values):
    return max((value for value in values if value is not None), default=0)


def value_at(curve, time):
    """The value of a curve of the report, [t, v, t, v, ...], with linear interpolation."""
    times, values = curve[::2], curve[1::2]
    i = bisect.bisect_right(times, time)
    if i in (0, len(times)):
        return values[max(0, i - 1)]
    return values[i - 1] + (values[i] - values[i - 1]) * (time - times[i - 1]) / (times[i] - times[i - 1])


class Run:
    def __init__(self, folder, summary, resends_after_a_timeout):
        self.folder, self.summary, self.resends_after_a_timeout = folder, cells(summary), resends_after_a_timeout
        self.result = json.loads((folder / "result.json").read_text())
        self.page = json.loads((folder / "page.json").read_text())
        self.shown = {label: one["value"] for label, one in self.result.get("shown_values", {}).items()}
        self.series = {name: columns(folder / "series" / f"{name}.csv")
                       for name in ("lag", "committed_lag", "records", "latency", "offsets")}
        self.compared, self.differences = collections.Counter(), []

    def check(self, figure, place, holds, *values):
        self.compared[figure] += 1
        if not holds:
            self.differences.append(f"{figure}, {place}: {' and '.join(map(str, values))}")

    def same(self, figure, place, reference, value, within=0):
        if reference is not None and value is not None:
            self.check(figure, place, abs(reference - value) <= within + 1e-9, reference, value)

    def not_above(self, figure, place, exact, samples, within=0):
        highest = peak(samples)
        self.check(figure, place, highest <= (exact or 0) + within, exact, highest)

    def in_summary(self, figure, client, label, reference, after_start_up=None):
        """The reference covers the whole run. Its row has the suffix "with start-up" if the plain row differs."""
        plain, whole = (printed_value(self.summary, row, client) for row in (label, f"{label}, with start-up"))
        for text, value in ((whole or plain, reference), (plain, after_start_up)):
            if text not in (None, "-"):
                self.same(figure, f"summary, {label} of {client}", value, *number(text))

    def scraped_lag(self):
        """{group: {time: [lag of each partition]}}"""
        lags = collections.defaultdict(lambda: collections.defaultdict(list))
        path = self.folder / "metrics.om"
        pattern = r'^kafka_consumergroup_lag\{.*?consumergroup="([^"]*)".*\} (\S+) (\S+)$'
        for group, lag, time in re.findall(pattern, path.read_text() if path.exists() else "", re.MULTILINE):
            lags[group][float(time)].append(max(0, int(lag)))
        return lags


def compare_lag(run):
    scraped = run.scraped_lag()
    if "mirror" in run.result:
        scraped.clear()  # a group may have left the first cluster, which is the one that is scraped
    for kind in ("lag", "committed_lag"):
        for group, lag in run.result[kind].items():
            later = run.result.get("after_start_up", {}).get(group, {}).get(f"peak_{kind}", lag["peak"])
            run.in_summary(kind, group, f"{kind.replace('_', ' ')}, peak", lag["peak"], later)
            run.same(kind, f"max({kind}({group}))", lag["peak"], run.shown.get(f"max({kind}({group}))"))
            run.same(kind, f"report, {group}", lag["peak"], run.page[kind][group]["peak"])
            run.same(kind, f"{kind}.csv, {group}", lag["peak"], peak(run.series[kind][group]))
    for client in run.page["flow"]["clients"]:
        if client["kind"] == "group" and client["name"] in run.result["lag"]:
            run.same("lag", f"report's line, {client['name']}", run.result["lag"][client["name"]]["peak"],
                     max(row[2] for row in client["waiting"]))
    kind = "committed_lag"
    for group, lag in run.result[kind].items():
        run.same(kind, f"{kind}({group})", lag["at_end"], run.shown.get(f"{kind}({group})"))
        run.same(kind, f"end of {kind}.csv, {group}", lag["at_end"], run.series[kind][group][-1])
        run.not_above(kind, f"metrics.om, {group}", lag["peak"], map(sum, scraped[group].values()))
        run.not_above(kind, f"metrics.om, partitions of {group}", lag["partition_peak"],
                      map(max, scraped[group].values()))
    for line in run.result["problems"] + run.result["story"]:
        for kind, pattern in PEAKS_IN_TEXTS.items():
            for group, peak_text in re.findall(pattern, f"{line['text']} {line.get('why')}", re.IGNORECASE):
                run.same(kind, line["text"], run.result[kind][group]["peak"], int(peak_text.replace(",", "")))


def compare_counts(run):
    for producer, of in run.page["producers"].items():
        counts = run.result["records"][producer]
        for figure, label in (("acked", "records acknowledged"), ("lost", "acknowledged, then lost"),
                              ("duplicated", "duplicates in the log")):
            # The summary has one row with the total of all instances.
            instances = [other[figure] for name, other in run.result["records"].items()
                         if name.rpartition("/")[0] == producer.rpartition("/")[0] != ""]
            run.in_summary(figure, producer, label, sum(instances) if instances else counts[figure])
            run.same(figure, f"{figure}({producer})", counts[figure], run.shown.get(f"{figure}({producer})"))
            run.same(figure, f"report, {producer}", counts[figure], of["counts"][figure])
            run.same(figure, f"records.csv, {producer}", counts[figure],
                     run.series["records"][f"{producer} {figure}"][-1])
        run.same("acked", f"report's curve, {producer}", counts["acked"], peak(of["acknowledged"][-1:]))
        run.same("removed", f"records.csv, {producer}", counts["removed"],
                 run.series["records"][f"{producer} removed"][-1])
        run.same("lost", f"report's curve, {producer}", counts["lost"], peak(of["lost"][-1:]))
        run.check("acked", f"classes of {producer}",
                  counts["sent"] == counts["acked"] + counts["failed"] + counts["indeterminate"], counts)
        sent_again = counts["sent"] - sum(counts[key] for key in ("in_log", "removed", "lost", "lost_unacked"))
        # After a timeout of the application, the log gets a second copy although no send has failed.
        copies = counts["failed_in_log"] + (counts["duplicated"] if run.resends_after_a_timeout else 0)
        run.check("lost", f"classes of {producer}", 0 <= sent_again <= copies, counts)
    for group, of in run.page["delivery"].items():
        for figure, label in (("delivered", "records delivered"), ("redelivered", "redeliveries"),
                              ("skipped", "skipped, never delivered")):
            count = run.result["delivery"][group][figure]
            run.in_summary(figure, group, label, count)
            run.same(figure, f"report, {group}", count, of[figure])
            run.same(figure, f"records.csv, {group}", count, run.series["records"][f"{group} {figure}"][-1])


def compare_not_replicated(run):
    """An acknowledged record that only one broker has is above the log end offset of all other replicas."""
    offsets = run.series["offsets"]
    ends = [[values for name, values in offsets.items() if name.startswith(f"{partition} log_end on broker")]
            for partition in run.page["partitions"]]
    if (not all(ends) or any(partition["cuts"] for partition in run.page["partitions"].values())
            or any(problem["kind"] == "diverged" for problem in run.result["problems"])):
        return  # replicas that have diverged have different records at one offset
    alone = [sum(max(0, logs[-1] - (logs[-2] if logs[1:] else logs[-1])) for logs in
                 (sorted(values[i] or 0 for values in replicas) for replicas in ends))
             for i in range(len(offsets["time_s"]))]
    curves = [of["alone"] for of in run.page["producers"].values()]
    tolerance = sum(peak(curve[1::2]) for curve in curves) / 100 + 1  # the curves are simplified
    excess = [sum(value_at(curve, time) for curve in curves) - most
              for time, most in zip(offsets["time_s"], alone, strict=True)]
    run.not_above("not replicated", "report's curves, less the offsets in offsets.csv", 0, excess, tolerance)


def compare_outages(run):
    for name, partition in run.result["partitions"].items():
        windows = [window["end_s"] - window["start_s"] for window in partition["windows"] if window["end_s"]]
        run.not_above("outage", f"windows of {name}", partition["unavailable_s"], windows, 1e-8)
    for producer in run.page["producers"]:
        gap = run.shown.get(f"gap({producer})")
        if gap is not None and (text := printed_value(run.summary, "write outage, longest", producer)):
            outage, unit = number(text)  # of the producer, or of its worst partition
            run.not_above("outage", f"summary, {producer}", outage, [gap], unit)
            if len(run.result["partitions"]) == 1:
                run.in_summary("outage", producer, "write outage, longest", gap)
    for cause in run.page["causes"]:
        amounts = [part["amount"] for problem in run.result["problems"] for part in problem["parts"]
                   if cause["headline"].lower() + "." in (problem["text"].lower(), (part["text"] or "").lower())]
        if cause["harm"] == "outage" and amounts:
            run.check("outage", "report", any(abs(one - cause["amount"]) <= PAGE_TIME for one in amounts), cause)


def compare_pauses(run):
    with (run.folder / "latency" / "pauses.csv").open() as file:
        rows = list(csv.DictReader(file))
    for group, of in run.result["groups"].items():
        longest = peak(pause["end_s"] - pause["start_s"] for pause in of["pauses"])
        metric = run.shown.get(f"rebalance_pause({group})")
        run.in_summary("pause", group, "partition pause, longest", metric)
        run.same("pause", f"report, {group}", metric, run.page["delivery"][group].get("pause"), PAGE_TIME)
        if metric is not None:
            run.not_above("pause", f"rebalances of {group}", metric, [longest], 1e-8)
        since = (run.result.get("after_start_up", {}).get(group) or {}).get("from_s", 0)
        whole = peak(float(row["end_s"]) - float(row["start_s"]) for row in rows
                     if row["group"] == group and float(row["start_s"]) >= since)
        run.in_summary("pause", group, "pause and catch-up, longest", whole)


def compare_latency(run):
    for kind, label in (("produce", "send to ack"), ("first_delivery", "send to delivery")):
        for client, of in run.result["latency"][kind].items():
            path = run.folder / "latency" / f"{kind}.{client}.hgrm"
            if of["count"] == 0 or not path.exists():
                continue
            for statistic, key in (("median", "p50_ms"), ("p99", "p99_ms"), ("max", "max_ms")):
                run.in_summary("latency", client, f"{label}, {statistic}", of[key] / 1000)
            longest, count = re.search(r"Max += +(\S+), Total count += +(\d+)", path.read_text()).groups()
            run.same("latency", f"maximum in {path.name}", of["max_ms"], float(longest), 0.001)
            run.same("latency", f"count in {path.name}", of["count"], int(count))
            if kind == "produce":
                for key, figure in (("longest", "max_ms"), ("typical", "p50_ms"), ("mean", "mean_ms")):
                    run.same("latency", f"report, {key} of {client}", of[figure] / 1000,
                             run.page["producers"][client][key], PAGE_TIME)
                run.same("latency", f"latency.csv, {client}", of["max_ms"],
                         peak(run.series["latency"][f"{client} max_ms"]))


def metrics_to_show(scenario):
    """The metrics of the clients that every variant has. With the key `group`, a name is not that of a group."""
    changed = " ".join(map(str, (scenario.get("variants") or {}).values()))

    def clients(section):
        return [(name, spec) for name, spec in (scenario.get(section) or {}).items()
                if not re.search(rf"'{section}(\.{name}(\.group)?)?'", changed)
                and not {"queue", "instances", "group"} & set(spec)]

    metrics = [f"{metric}({name})" for name, _ in clients("producers")
               for metric in ("acked", "lost", "duplicated", "gap")]
    for name, spec in clients("consumers"):
        metrics += [f"committed_lag({name})", f"max(committed_lag({name}))", f"max(lag({name}))"]
        if not re.search("share|assign", f"{spec}{changed}"):
            metrics.append(f"rebalance_pause({name})")
    return metrics


def check_lesson(program, lesson):
    scenario = yaml.safe_load(lesson.read_text())
    compared, differences = collections.Counter(), []
    for variant in scenario.get("variants") or [""]:
        with tempfile.TemporaryDirectory() as scratch:
            out = pathlib.Path(scratch) / "out"
            show = json.dumps(metrics_to_show(scenario))
            done = subprocess.run([program, "run", lesson, "--out", out, "--metrics", "all", "--set", f"show={show}",
                                   *([f"--variant={variant}"] if variant else [])],
                                  capture_output=True, text=True, check=False)
            if done.returncode != 0:
                differences.append(f"{lesson.stem} {variant}: status {done.returncode}: {done.stderr}")
                continue
            run = Run(next(out.rglob("page.json")).parent, done.stdout, "resend.after" in str(scenario))
            for compare in (compare_lag, compare_counts, compare_not_replicated, compare_outages, compare_pauses,
                            compare_latency):
                compare(run)
        compared += run.compared
        differences += [f"{lesson.stem} {variant}: {difference}" for difference in run.differences]
    return compared, differences


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("files", nargs="*", type=pathlib.Path, help="scenario files; the default is every lesson")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    lessons = options.files or sorted(path for path in (ROOT / "scenarios").glob("*/*.yaml")
                                      if path.parent.name not in ("reality", "studies", "exercises"))
    compared, wrong = collections.Counter(), 0
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        for counts, differences in pool.map(check_lesson, [options.program] * len(lessons), lessons):
            compared += counts
            wrong += len(differences)
            for difference in differences:
                print(difference, flush=True)
    print(f"{len(lessons)} lessons, {wrong} differences; comparisons: {dict(compared)}")
    return 1 if wrong or not compared else 0


if __name__ == "__main__":
    sys.exit(main())
