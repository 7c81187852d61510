#!/usr/bin/env python3
"""Runs the shipped studies, and checks the claims of docs/reference/studies.md. --write also replaces its pictures."""

import argparse
import csv
import pathlib
import shutil
import subprocess
import tempfile
from collections.abc import Callable

PICTURES = pathlib.Path(__file__).resolve().parents[2] / "docs" / "studies"


class Study:
    """The summary of one sweep. A cell is given by its values in summary.csv."""

    def __init__(self, program: str, name: str, scratch: pathlib.Path, *options: str) -> None:
        self.program, self.name, self.scratch = program, name, scratch
        self.directory = pathlib.Path(tempfile.mkdtemp(dir=scratch))
        command = [program, "sweep", name, "--out", str(self.directory), *options]
        result = subprocess.run(command, capture_output=True, text=True, check=False)
        assert result.returncode in (0, 1), result.stderr
        with (self.directory / "summary.csv").open(newline="") as file:
            rows = list(csv.DictReader(file))
        axes = list(rows[0])[: list(rows[0]).index("measure")]
        self.rows = {(row["measure"], *(row[axis] for axis in axes)): row for row in rows}

    def value(self, metric: str, *cell: object, column: str = "mean") -> float:
        return float(self.rows[(metric, *map(str, cell))][column])

    def varied(self, *options: str) -> Study:
        return Study(self.program, self.name, self.scratch, *options)

    def first_picture(self) -> str:
        """The first picture after the overview, as SVG."""
        others = subprocess.check_output([self.program, "plot", str(self.directory)], text=True).splitlines()[1]
        return str((self.directory / others.split(": ")[1].split()[0]).with_suffix(".svg"))


def near(value: float, expected: float) -> bool:
    return abs(value - expected) <= 0.05 * expected


def check_load(study: Study) -> None:
    latency = "p99 produce latency"
    larger = study.varied("--set", "producers.checkout.config.batch.size=65536", "--seeds", "1",
                          "--vary", "producers.checkout.rate=320000/s")
    for variant, limit in (("acks-all", 20_000), ("acks-1", 63_000), ("acks-0", 135_000)):
        assert study.value(latency, variant, 2000) >= 5 > study.value(latency, variant, 10000)
        assert near(study.value("run.throughput", variant, 320000), limit)
        assert study.value(latency, variant, 320000, column="saturated_runs") == 3
        assert near(study.value(latency, variant, 160000), study.value(latency, variant, 320000))
        buffer_wait = 1000 * 2 * 2**20 / (limit * 1024)  # ms; a batch of 16 KiB has 16 records
        assert buffer_wait * 0.95 < study.value(latency, variant, 320000) < buffer_wait * 1.2
        assert variant == "acks-0" or larger.value("run.throughput", variant, 320000) > 3 * limit


def check_batching(study: Study) -> None:
    latency, records = "p99 produce latency", "Records per batch"
    for linger in (5, 10, 20, 50, 100):
        assert linger < study.value(latency, linger, 262144) < linger + 3
    for linger in (20, 50, 100):
        assert near(study.value(latency, linger, 16384), 17.5)
        assert study.value(records, linger, 16384) == 78
    assert study.value(latency, 10, 16384) == study.value(latency, 10, 262144)
    assert study.value(latency, 0, 16384) > study.value(latency, 2, 16384) > study.value(latency, 1, 16384)
    assert 3.5 < study.value(records, 0, 16384) < 4


def check_loss(study: Study) -> None:
    crash = "{at: 2s..20s, crash: random broker, for: 10s..40s}"
    power_loss = "{at: 5s..45s, power_loss: random broker, for: 2s..10s}"
    timeline = f"timeline=[{crash}, {crash}, {power_loss}]"
    crashes = study.varied("--variant", "acks-all", "--seeds", "10", "--set", timeline)
    for min_isr, outage in ((1, 15_000), (2, 30_000), (3, 40_000)):
        assert study.value("run.failed", "acks-0", min_isr) > 80
        assert study.value("run.failed", "acks-1", min_isr) > 80
        assert near(study.value("Longest write outage", "acks-all", min_isr), outage)
        assert crashes.value("run.failed", "acks-all", min_isr) > 0
    assert 40 < study.value("run.failed", "acks-all", 1) < 60
    for min_isr in (2, 3):
        assert study.value("run.failed", "acks-all", min_isr, column="mean_high") < 3


def check_consumer_protocol(study: Study, total: str, longest: str, sizes: tuple[int, ...]) -> None:
    totals = [study.value(total, "kip-848", size) for size in sizes]
    assert totals == sorted(totals, reverse=True)
    assert near(study.value(total, "kip-848", 1), 32 * study.value(longest, "kip-848", 1))
    assert all(2500 < study.value(longest, "kip-848", size) < 7500 for size in sizes)
    assert all(study.value(total, "kip-848", size, column="difference_low") > 0 for size in (1, 2, 4))
    assert all(study.value(total, "kip-848", size, column="difference_high") < 0 for size in (16, 32))
    heartbeats = study.varied("--variant", "kip-848", "--vary", "consumers.billing.members=4",
                              "--set", "consumers.billing.config.consumer.heartbeat.interval.ms=1000",
                              "--set", "cluster.config.group.consumer.min.heartbeat.interval.ms=1000")
    assert heartbeats.value(total, "kip-848", 4) < study.value(total, "kip-848", 4) * 2 / 3


def check_rebalance(study: Study) -> None:
    total, longest, sizes = "Total pause of all partitions", "Longest pause of a partition", (1, 2, 4, 8, 16, 32)
    eager = [study.value(total, "eager", size) for size in sizes]
    assert eager == sorted(eager)
    cooperative = [study.value(total, "cooperative", size) for size in (1, 2, 4, 16, 32)]
    assert cooperative == sorted(cooperative, reverse=True)
    heartbeats = study.varied("--variant", "cooperative", "--vary", "consumers.billing.members=8",
                              "--set", "consumers.billing.config.heartbeat.interval.ms=500")
    rise = study.value(total, "cooperative", 8) - study.value(total, "cooperative", 7)
    assert heartbeats.value(total, "cooperative", 8) - study.value(total, "cooperative", 7) < rise / 2
    assert rise > 0
    for size, moved in ((1, 32), (32, 1)):
        assert near(study.value(total, "cooperative", size), moved * study.value(longest, "cooperative", size))
    for size in sizes:
        assert study.value(longest, "eager", size) < 1650
        assert 2500 < study.value(longest, "cooperative", size) < 6500
        assert (study.value("Rebalances", "eager", size), study.value("Rebalances", "cooperative", size)) == (1, 2)
    assert all(study.value(total, "cooperative", size, column="difference_low") > 0 for size in (1, 2))
    assert all(study.value(total, "cooperative", size, column="difference_high") < 0 for size in (16, 32))
    check_consumer_protocol(study, total, longest, sizes)


def check_freeze(study: Study) -> None:
    assert all(study.value("run.failed", freeze) == 0 for freeze in range(6000, 7001, 250))
    assert 35 < study.value("run.failed", 8500) < 65
    assert all(study.value("run.failed", freeze) == 100 for freeze in range(10250, 11001, 250))


CHECKS: dict[str, Callable[[Study], None]] = {
    "latency-over-throughput": check_load,
    "linger-and-batch-size": check_batching,
    "loss-under-random-crashes": check_loss,
    "rebalance-pause-by-group-size": check_rebalance,
    "freeze-and-election": check_freeze,
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--study", action="append", choices=CHECKS, help="default: all")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        for name in arguments.study or CHECKS:
            study = Study(arguments.program, name, pathlib.Path(scratch))
            if arguments.write:
                shutil.copyfile(study.first_picture(), PICTURES / f"{name}.svg")
            CHECKS[name](study)
            print("ok", name, flush=True)


if __name__ == "__main__":
    main()
