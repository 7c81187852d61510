"""Imports the recorded output of Kafka's tools and clients in pasted/. The program must be on the PATH.

Each release ran three brokers with the ids 0 to 2. `orders` has the assignment 2:0:1,0:1:2, and two members of
`billing` read it. The consumers have the password hunter2, which their log hides.
"""

import pathlib
import subprocess

import pytest
import yaml

SAMPLES = pathlib.Path(__file__).with_name("pasted")
RELEASES = pytest.mark.parametrize("release", ["2.8", "3.9", "4.3"])
NAMES = ["topics", "topic-configs", "broker-defaults", "broker-configs", "groups", "members", "state", "clients"]


def imported(folder, *files, text=None):
    """Returns the scenario, which must run."""
    done = subprocess.run(["kafkasim", "import", *files], input=text, capture_output=True, text=True, check=True)
    assert "hunter2" not in done.stdout + done.stderr
    (folder / "made.yaml").write_text(done.stdout)
    subprocess.run(["kafkasim", "run", folder / "made.yaml", "--quiet", "--set", "duration=1s"], check=True)
    return yaml.safe_load(done.stdout)


def sample(release, name):
    return (SAMPLES / f"{release}-{name}.txt").read_text()


@RELEASES
def test_all_outputs_together(tmp_path, release):
    scenario = imported(tmp_path, *(SAMPLES / f"{release}-{name}.txt" for name in NAMES))
    assert str(scenario["kafka"]).startswith(release) if release != "4.3" else "zookeeper" not in scenario["cluster"]
    cluster, orders, billing = scenario["cluster"], scenario["topics"]["orders"], scenario["consumers"]["billing"]
    assert (cluster["brokers"], "zookeeper" in cluster) == (3, release == "2.8")
    wanted = {"default.replication.factor": 3, "num.partitions": 6, "min.insync.replicas": 2}
    assert wanted.items() <= cluster["config"].items()
    config = {"min.insync.replicas": 2, "retention.ms": 86400000}
    assert orders == {"assignment": [[3, 1, 2], [1, 2, 3]], "config": config}
    assert scenario["topics"]["audit.log"]["config"]["cleanup.policy"] == "compact,delete"
    assert (billing["topics"], billing["members"], billing["config"]["max.poll.records"]) == (["orders"], 2, 50)
    assert billing["config"]["partition.assignment.strategy"].endswith(".CooperativeStickyAssignor")
    assert scenario["consumers"]["reports"]["topics"] == ["audit.log"]
    assert scenario["producers"]["shop"]["topic"] == "orders"
    wanted = {"linger.ms": 20, "compression.type": "lz4"}
    if release != "2.8":  # there, these are the defaults
        wanted |= {"acks": 1, "enable.idempotence": False}
    assert scenario["producers"]["shop"]["config"] == wanted


@RELEASES
def test_one_pasted_text_equals_the_files(tmp_path, release):
    files = imported(tmp_path, *(SAMPLES / f"{release}-{name}.txt" for name in NAMES))
    text = "".join(f"$ a command\n{sample(release, name)}\n" for name in NAMES)
    for pasted in (text, text.replace("\t", "    ").replace("\n", "\r\n")):
        assert imported(tmp_path, "-", text=pasted) | {"name": ""} == files | {"name": ""}


@RELEASES
@pytest.mark.parametrize("name", NAMES)
def test_each_output_alone(tmp_path, release, name):
    assert imported(tmp_path, text=sample(release, name))["cluster"]["brokers"] == 3


def test_a_log_with_a_prefix_in_each_line_and_a_visible_secret(tmp_path):
    log = sample("3.9", "clients").replace("[hidden]", "hunter2")
    (tmp_path / "app.log").write_text("".join(f"shop-1  | {line}\n" for line in log.splitlines()))
    assert imported(tmp_path, tmp_path / "app.log")["consumers"]["billing"]["config"]["max.poll.records"] == 50


def test_an_incomplete_listing_gives_no_assignment(tmp_path):
    lines = [line for line in sample("4.3", "topics").splitlines() if "Partition: 1" not in line]
    orders = imported(tmp_path, text="\n".join(lines))["topics"]["orders"]
    assert orders.keys() == {"partitions", "replication.factor", "config"}


def test_observers_and_a_line_that_is_cut_off_are_no_replicas(tmp_path):
    text = """Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs:
        Topic: t Partition: 0 Leader: 2 Replicas: 2,1,3 Isr: 2,1 Offline: Observers: 3
        Topic: t Partition: 1 Leader: 1 Replicas: 1,"""
    assert imported(tmp_path, text=text)["topics"]["t"] == {"assignment": [[2, 1]]}


def test_a_group_id_with_a_space(tmp_path):
    assert len(imported(tmp_path, text=sample("4.3", "groups").replace("billing ", "my bill "))["consumers"]) == 2


def test_a_log_without_line_breaks_and_a_consumer_without_a_group(tmp_path):
    text = "ConsumerConfig values: \tgroup.id = null\nConsumerConfig values: \tgroup.id = g \tmax.poll.records = 7\n"
    consumers = imported(tmp_path, text=text)["consumers"]
    assert (list(consumers), consumers["g"]["config"]["max.poll.records"]) == (["g"], 7)


def test_the_tools_show_more_brokers_than_a_deployment(tmp_path):
    (tmp_path / "compose.yaml").write_text("""services:
      kafka:
        image: apache/kafka:3.9.0
        environment: { KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: "broker,controller" }""")
    scenario = imported(tmp_path, tmp_path / "compose.yaml", SAMPLES / "3.9-topics.txt")
    assert (scenario["cluster"]["brokers"], "orders" in scenario["topics"]) == (3, True)


@pytest.mark.parametrize(
    ("library", "nearest"), [("kafkajs", "java"), ("Sarama", "java"), ("confluent-kafka", "librdkafka")])
def test_a_library_without_a_model_gets_the_nearest_one(tmp_path, library, nearest):
    producer = {"topic": "t", "client": library}
    (tmp_path / "s.yaml").write_text(yaml.safe_dump({"name": "s", "topics": {"t": {}}, "producers": {"p": producer}}))
    done = subprocess.run(["kafkasim", "check", tmp_path / "s.yaml"], capture_output=True, text=True)
    assert (done.returncode, f"'client: {nearest}'" in done.stderr) == (2, True)


@pytest.mark.parametrize(
    ("library", "key"),
    [("sarama", "on.refused: use_retry"), ("kafkajs", "heartbeats: between_records"),
     ("aiokafka", "heartbeats: between_records")])
def test_the_advice_for_a_library_names_its_rule(tmp_path: pathlib.Path, library: str, key: str) -> None:
    producer = {"topic": "t", "client": library}
    (tmp_path / "s.yaml").write_text(yaml.safe_dump({"name": "s", "topics": {"t": {}}, "producers": {"p": producer}}))
    assert key in subprocess.run(["kafkasim", "check", tmp_path / "s.yaml"], capture_output=True, text=True).stderr
