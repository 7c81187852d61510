"""Loads metrics.om into Prometheus, counts the samples, and runs every query of the Grafana dashboard.

Usage: check.py PROGRAM
The exit status is 77 if Prometheus is not installed.
"""
import contextlib
import json
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Iterator

import yaml

HERE = pathlib.Path(__file__).resolve().parent
DASHBOARD = HERE.parents[2] / "plots" / "grafana-dashboard.json"
START = 1767225600  # 2026-01-01
REPLICAS = "kafka_server_replicamanager_"
CONTROLLER = "kafka_controller_kafkacontroller_"
TOPICS = "kafka_server_brokertopicmetrics_"

# A query, the second of the run, and its only value. None means that the query returns no series.
FACTS: list[tuple[str, int, float | None]] = [
    ('up{instance="broker-1"}', 11, 0),
    ('count_over_time(' + REPLICAS + 'leadercount{instance="broker-1"}[25s])', 37, None),
    # The dead leader is still in the metadata, and no broker reports a problem.
    (f"sum({REPLICAS}underreplicatedpartitions and on (instance) up == 1)", 16, 0),
    ('kafka_topic_partition_leader{topic="orders"}', 16, 1),
    ('count_over_time(kafka_topic_partition_current_offset{topic="orders"}[7s])', 17, None),
    ('kafka_topic_partition_leader{topic="orders"}', 26, 2),
    ('kafka_topic_partition_in_sync_replica{topic="orders"}', 26, 2),
    ("kafka_brokers", 26, 2),
    (CONTROLLER + "fencedbrokercount", 26, 1),
    (CONTROLLER + "offlinepartitionscount", 26, 0),
    # A leader counts only the ISR changes that it requests.
    (f"sum({REPLICAS}isrshrinks_total)", 56, 0),
    (REPLICAS + 'isrshrinks_total{instance="broker-2"} > bool 0', 81, 1),
    (REPLICAS + 'isrexpands_total{instance="broker-2"} > bool 0', 56, 1),
    # A restart resets the counters.
    ("count_over_time(" + TOPICS + 'messagesin_total{instance="broker-1",topic="orders"}[20s])', 61, None),
    (TOPICS + 'messagesin_total{instance="broker-1",topic="orders"} >= bool 55', 6, 1),
    (TOPICS + 'messagesin_total{instance="broker-1",topic="orders"} <= bool 61', 6, 1),
    ('kafka_consumergroup_members{consumergroup="billing"}', 96, 1),
    ('count_over_time(ALERTS{alertname="UnderReplicatedPartitions",alertstate="pending"}[30s])', 40, 2),
]

# A series of faults.yaml, and the bounds of its highest value. -1 means that the series does not exist.
PEAKS: list[tuple[str, float, float]] = [
    *((f'uncleanleaderelections_total{{instance="controller-{node}"}}', 1, 1) for node in (101, 102, 103)),
    ('failedproducerequests_total{instance="broker-1",topic="safe"}', 3, 3),
    ('failedproducerequests_total{instance="broker-1",topic="compacted"}', 2, 2),
    ('failedproducerequests_total{instance="broker-1",topic="small"}', -1, -1),
    ('errors_total{instance="broker-1",request="Produce",error="NOT_ENOUGH_REPLICAS"}', 3, 3),
    ('errors_total{instance="broker-1",request="Produce",error="MESSAGE_TOO_LARGE"}', 1, 1),
    ('maxlag{instance="broker-3",clientId="Replica"}', 50, 200),
    ('maxlag{instance="broker-1",clientId="Replica"}', 0, 0),
    ('requestqueuesize{instance="broker-4"}', 2, 6),
    ('requestqueuesize{instance="broker-1"}', 0, 0),
]


def output_of(*command: str | pathlib.Path, cwd: pathlib.Path | None = None) -> str:
    return subprocess.run(command, cwd=cwd, check=True, stdout=subprocess.PIPE, text=True).stdout


def run(program: str, scenario: pathlib.Path, out: pathlib.Path, *options: str) -> list[str]:
    """Returns the samples of the run's file."""
    output_of(program, "run", scenario, "--quiet", "--out", out, *options)
    return [line for line in (out / "metrics.om").read_text().splitlines() if not line.startswith("#")]


def load(out: pathlib.Path) -> int:
    """Converts the file to the database out/tsdb, and returns the number of samples in it."""
    output_of("promtool", "tsdb", "create-blocks-from", "openmetrics", out / "metrics.om", out / "tsdb")
    (out / "tsdb" / "wal").mkdir(exist_ok=True)  # `tsdb dump` needs it
    (out / "data").mkdir(exist_ok=True)  # version 2.53 needs it in the working directory
    return len(output_of("promtool", "tsdb", "dump", out / "tsdb", cwd=out).splitlines())


@contextlib.contextmanager
def prometheus(out: pathlib.Path) -> Iterator[str]:
    """Runs a server without scrape targets on the loopback interface, and yields its address."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{probe.getsockname()[1]}"
    config, log = out / "prometheus.yml", out / "prometheus.log"
    config.write_text("{}\n")
    command = ["prometheus", f"--config.file={config}", f"--storage.tsdb.path={out / 'tsdb'}",
               "--storage.tsdb.retention.time=100y", f"--web.listen-address={address}"]
    with log.open("w") as stream, subprocess.Popen(command, stderr=stream) as server:
        try:
            deadline = time.monotonic() + 60
            while "Server is ready" not in log.read_text():
                if server.poll() is not None or time.monotonic() > deadline:
                    sys.exit("Prometheus did not start:\n" + log.read_text())
                time.sleep(0.1)
            yield address
        finally:
            server.terminate()


def query(address: str, endpoint: str, **parameters: str | int) -> list[dict[str, list[str]]]:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://{address}/api/v1/{endpoint}?{urllib.parse.urlencode(parameters)}", timeout=60) as reply:
        return list(json.load(reply)["data"]["result"])


def check_queries(out: pathlib.Path) -> Iterator[str]:
    panels = json.loads(DASHBOARD.read_text())["panels"]
    expressions = [target["expr"] for panel in panels for target in panel["targets"]]
    with prometheus(out) as address:
        for expression in expressions:
            if not query(address, "query_range", query=expression, start=START, end=START + 100, step=5):
                yield f"the dashboard's query returns no data: {expression}"
        for expression, second, expected in FACTS:
            values = [float(row["value"][1]) for row in query(address, "query", query=expression, time=START + second)]
            if values != ([] if expected is None else [expected]):
                yield f"{expression} is {values} at {second} s, not {expected}"
    print(f"{len(expressions)} queries of the dashboard and {len(FACTS)} facts were checked")


def check_faults(program: str, work: pathlib.Path) -> Iterator[str]:
    samples = [line.replace('job="kafka",', "").split() for line in run(program, HERE / "faults.yaml", work / "faults")]

    def values(ending: str) -> list[float]:
        return [float(value) for series, value, _ in samples if series.endswith(ending)]

    for ending, low, high in PEAKS:
        if not low <= (peak := max(values(ending), default=-1)) <= high:
            yield f"the highest value of {ending} is {peak}, not {low} to {high}"
    # The only I/O thread of broker 4 waits for its disk for most of the run.
    idle = [values(f'requesthandleravgidle_percent{{instance="broker-{node}"}}')[-1] for node in (1, 4)]
    if idle[0] < 0.95 or idle[1] > 0.5:
        yield f"the idle fractions of the I/O threads of brokers 1 and 4 are {idle}"


def check(program: str, work: pathlib.Path) -> Iterator[str]:
    scenario, plain = HERE / "cluster.yaml", work / "plain.yaml"
    tree = yaml.safe_load(scenario.read_text())
    del tree["monitoring"]
    plain.write_text(yaml.safe_dump(tree, sort_keys=False))
    samples = {"alerts": run(program, scenario, work / "alerts"),
               "plain": run(program, plain, work / "plain", "--start-date", "2027-03-01T12:00:05Z")}
    for name, lines in samples.items():
        loaded = load(work / name)
        print(f"{name}: {len(lines)} samples written, {loaded} loaded")
        if loaded != len(lines) or loaded < 1000:
            yield f"{name}: Prometheus did not load all samples"
    if not samples["plain"][0].endswith(" 1803902405.000"):
        yield f"--start-date has no effect: {samples['plain'][0]}"
    if run(program, work / "plain", work / "repeated") != samples["plain"]:
        yield "a repeated run does not keep the start date"
    if run(program, scenario, work / "again") != samples["alerts"]:
        yield "two equal runs wrote different files"
    results = [(work / name / "result.json").read_text() for name in samples]
    results.append(output_of(program, "run", plain, "--json"))
    if len({json.loads(result)["fingerprint"] for result in results}) != 1:
        yield "the alert rules or --out change the fingerprint"
    yield from check_queries(work / "alerts")
    yield from check_faults(program, work)


def main() -> int:
    if not shutil.which("promtool") or not shutil.which("prometheus"):
        print("Skipped: the package prometheus is not installed.")
        return 77
    with tempfile.TemporaryDirectory() as work:
        failures = list(check(sys.argv[1], pathlib.Path(work)))
    print("\n".join(failures))
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
