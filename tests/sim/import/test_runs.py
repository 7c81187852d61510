"""Runs the scenario of every sample, without a fault and with a broker crash. The program must be on the PATH."""

import json
import pathlib
import re
import subprocess

import pytest
import test_clients
import test_lines
import test_review
import yaml

HERE = pathlib.Path(__file__).parent


def compose(brokers, **settings):
    variables = {f"KAFKA_{name.upper()}": value for name, value in settings.items()} | {"KAFKA_ZOOKEEPER_CONNECT": "z"}
    service = {"image": "confluentinc/cp-kafka:7.4.0", "environment": variables, "deploy": {"replicas": brokers}}
    return yaml.safe_dump({"services": {"kafka": service}})


MIN_ISR = compose(3, min_insync_replicas=2)
ONE_REPLICA = "Topic: t PartitionCount: 1 ReplicationFactor: 1 Configs: min.insync.replicas=2\n"
# The text, and the words of the warning.
CLUSTERS = {
    "min ISR in Compose": (MIN_ISR, []),
    "min ISR in properties": ("Kafka version: 3.4.0\nmin.insync.replicas=2", []),
    "min ISR in Kubernetes": (test_lines.STRIMZI + "      min.insync.replicas: 2\n    version: 3.4.0", []),
    "compaction by default": ("log.cleanup.policy=compact", []),
    "one broker": ("services:\n  kafka:\n    image: apache/kafka:4.1.1", []),
    "long session": ("broker.session.timeout.ms=60000\ndefault.replication.factor=3", []),
    "own topic below min ISR": ("Kafka version: 3.4.0\n" + ONE_REPLICA, ["Topic t", "min.insync.replicas"]),
    "capped min ISR": ("Kafka version: 3.7.0\n" + ONE_REPLICA, []),
    "automatic topic below min ISR": (
        test_lines.fenced(MIN_ISR, "spring.kafka.template.default-topic=t"), ["Topic t", "min.insync.replicas"]),
    "offsets below min ISR": (
        compose(1, min_insync_replicas=2, offsets_topic_replication_factor=1), ["__consumer_offsets"]),
    "no internal topics": (compose(1), ["__consumer_offsets", "__transaction_state"]),
    "small records only": ("num.partitions=1\nmessage.max.bytes=50", ["producer"]),
}


def all_samples():
    """Returns the inputs in the format of the *.txt tables."""
    texts = [*test_lines.SAMPLES.items(), *test_review.INPUTS.items()]
    for cases in (test_lines.CASES, test_clients.CASES, CLUSTERS):
        texts += [(name, case[0]) for name, case in cases.items()]
    samples = [(name, "--- file pasted\n" + text) for name, text in texts]
    for table in sorted(HERE.glob("*.txt")):
        samples += re.findall(r"(?ms)^=== (.*?)\n(.*?)^--- says\n", without_refusals(table.read_text()))
    for name, text in re.findall(r"(?s)```\w+\n# (\S+)\n(.*?)```", (HERE.parents[2] / "docs/import.md").read_text()):
        samples.append((name, f"--- file {name}\n{text}"))
    return [pytest.param(sample, id=name) for name, sample in samples]


def without_refusals(table):
    return "".join(case for case in re.split(r"(?m)^(?==== )", table) if "\nkafkasim: error:" not in case)


def kafkasim(folder, *arguments, check=True):
    return subprocess.run(["kafkasim", *arguments], cwd=folder, capture_output=True, text=True, check=check)


def import_sample(folder, sample):
    """Returns the scenario, and the warning about the run without a fault."""
    arguments = []
    for kind, name, text in re.findall(r"(?ms)^--- (\w+) (.*?)\n(.*?)(?=^--- (?:file|beside|flags) |\Z)", sample):
        arguments += {"flags": name.split(), "file": [name], "beside": []}[kind]
        if kind != "flags":
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text)
    done = kafkasim(folder, "import", *arguments)
    (folder / "imported.yaml").write_text(done.stdout)
    messages = done.stderr.rpartition("next: ")[0]
    return yaml.safe_load(done.stdout), " ".join(messages.partition("without a fault")[2].split())


def results(folder, *arguments):
    """Returns the result of each variant, and the warnings."""
    done = kafkasim(folder, *arguments, "--json")
    parsed = json.loads(done.stdout)
    runs = parsed if isinstance(parsed, list) else [parsed]
    return runs, {*re.findall(r"warning: (.*)", done.stderr), *(it["text"] for run in runs for it in run["warnings"])}


def troubled_clients(result):
    """Batching and transactions delay records by up to a second, which is no problem of the import."""
    counts = [it for it in result["problems"] if it["metric"] and it["is_sum"]]
    waits = [it for it in result["problems"] if it["metric"] and not it["is_sum"] and it["total"] > 2]
    idle = {name for name, records in result["records"].items() if records["acked"] == 0 and name != "total"}
    # The import invents no failing record, so the sender of a member has no dead letter to send.
    idle -= {name for name in idle if name.endswith("/sender") and result["records"][name]["sent"] == 0}
    unstable = {name for name, group in result["groups"].items() if group["state"] != "Stable"}
    return {it["client"] for it in counts + waits} | idle | unstable


@pytest.fixture(scope="module")
def passed():
    """Many samples give the same scenario, which needs to run only once."""
    return []


@pytest.mark.parametrize("sample", all_samples())
@pytest.mark.sampled(16)
def test_a_sample_runs_and_recovers_from_a_crash(tmp_path, passed, sample):
    scenario, warning = import_sample(tmp_path, sample)
    case = (scenario | {"name": ""}, warning)
    if case in passed:
        return
    plain, _ = results(tmp_path, "run", "imported.yaml")
    troubled = set().union(*map(troubled_clients, plain))
    assert {name for name in troubled if name not in warning} == set()
    if not troubled:
        done = kafkasim(tmp_path, "run", "imported.yaml", "--fault", "broker-crash", "--json", check=False)
        assert done.returncode in (0, 1), done.stderr
        parsed = json.loads(done.stdout)
        for result in parsed if isinstance(parsed, list) else [parsed]:
            assert (result["records"]["total"]["not_taken"], result["pending"]) == (0, [])
    passed.append(case)


@pytest.mark.parametrize("name", CLUSTERS)
def test_only_the_settings_of_the_user_cause_a_warning(tmp_path, name):
    text, words = CLUSTERS[name]
    _, warning = import_sample(tmp_path, "--- file pasted\n" + text)
    assert ([word for word in words if word in warning], bool(warning)) == (words, bool(words))
