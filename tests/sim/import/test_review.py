"""An imported scenario marks its guesses, and the review in its last comment tests it.

The program must be on the PATH.
"""

import pathlib
import subprocess

import pytest
import yaml

SAMPLES = pathlib.Path(__file__).with_name("pasted")
TWO_REPLICAS = """Topic: parcels PartitionCount: 2 ReplicationFactor: 2 Configs: min.insync.replicas=2
Topic: parcels Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2
Topic: parcels Partition: 1 Leader: 3 Replicas: 3,1 Isr: 3,1
"""
USER = """apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: shop }
spec: { quotas: { producerByteRate: 1048576 } }
"""
SPRING = "spring.kafka.consumer.group-id=billing\nspring.kafka.template.default-topic=orders"
MEMBER = "INFO [Consumer clientId={}, groupId={}] Subscribed to topic(s): {}\n"
OWN_TOPICS = MEMBER.format("a", "billing", "orders") + MEMBER.format("b", "billing", "refunds")
CLUSTER = ("brokers", "controllers")
EXAMPLE_GROUP = ("consumer", "topics", "process", "config")
INPUTS = {
    "two replicas": TWO_REPLICAS,
    "zookeeper": "\n".join(path.read_text() for path in sorted(SAMPLES.glob("2.8-*"))),
    "compacted": "Topic: a.b PartitionCount: 12 ReplicationFactor: 3 Configs: cleanup.policy=compact",
    "group without a producer": TWO_REPLICAS + "mailer returns 0 1 1 0 rdkafka-a /192.0.2.1 rdkafka",
    "too few brokers for a group": "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1",
    "quota": USER,
    "share group": MEMBER.format("a", "workers", "jobs").replace("[Consumer", "[ShareConsumer"),
}


def shell(folder, command, text=None):
    return subprocess.run(["sh", "-c", command], cwd=folder, input=text, capture_output=True, text=True, check=True)


def import_text(folder, text):
    """Returns the lines of the scenario."""
    shell(folder, "kafkasim import - > 'my cluster.yaml'", text)
    return (folder / "my cluster.yaml").read_text().splitlines()


def review(folder, lines):
    """Runs the command in the last comment."""
    command = lines[-1][lines[-1].index("kafkasim review") :]
    if not pathlib.Path("/proc/self/fd").exists():  # only Linux shows the name of the file
        command = "kafkasim review 'my cluster.yaml'"
    return subprocess.run(["sh", "-c", command + " --seeds 1"], cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("name", [name for name in INPUTS if name != "too few brokers for a group"])
@pytest.mark.sampled(3)
def test_the_review_tests_each_row(tmp_path, name):
    done = review(tmp_path, import_text(tmp_path, INPUTS[name]))
    assert done.returncode in (0, 1), done.stderr
    assert "not tested" not in done.stdout


@pytest.mark.parametrize(
    ("text", "keys"),
    [
        (TWO_REPLICAS, {"controllers", "topic", "rate", *EXAMPLE_GROUP}),
        (TWO_REPLICAS + "mailer parcels 0 1 1 0 c-a /192.0.2.1 c", {"controllers", "topic", "rate", "process"}),
        ("min.insync.replicas=2", {*CLUSTER, "events", "topic", "rate", *EXAMPLE_GROUP}),
        ("broker.id=2\noffsets.topic.replication.factor=1", {*CLUSTER, "events", "topic", "rate", *EXAMPLE_GROUP}),
        (INPUTS["compacted"], {*CLUSTER, "topic", "rate", "key", *EXAMPLE_GROUP}),
        (SPRING, {*CLUSTER, "orders", "rate", "billing", "topics", "process", "fail"}),
        (
            SPRING + "\nspring.kafka.listener.concurrency=3",
            {*CLUSTER, "orders", "rate", "topics", "members", "process", "fail"},
        ),
        (
            "spring.kafka.streams.application-id=count",
            {*CLUSTER, "events", "count-output", "topic", "rate", "count-streams", "from", "to", "process"},
        ),
        ("helm install a bitnami/kafka", {"kafka", "events", "topic", "rate", *EXAMPLE_GROUP}),
        ("helm install a bitnami/kafka --set image.tag=3.9.0", {"events", "topic", "rate", *EXAMPLE_GROUP}),
        (
            "Kafka version: 2.8.1\nINFO [Consumer clientId=a, groupId=g] Adding newly assigned partitions: orders-1",
            {"kafka", "brokers", "zookeeper", "orders", "partitions", "topic", "rate", "config", "g", "process"},
        ),
    ],
)
def test_each_guess_has_a_mark(tmp_path, text, keys):
    assert {line.split(":")[0].strip() for line in import_text(tmp_path, text) if "  # guess:" in line} == keys


@pytest.mark.parametrize(
    ("text", "topics"),
    [
        (OWN_TOPICS, {"orders", "refunds"}),
        (OWN_TOPICS + MEMBER.format("c", "mailer", "letters, refunds"), {"orders", "refunds", "letters"}),
        (MEMBER.format("a", "billing", "orders, refunds") + MEMBER.format("b", "ops", "audit"),
         {"orders", "refunds", "audit"}),
    ],
)
def test_each_subscription_has_a_producer(tmp_path, text, topics):
    producers = yaml.safe_load("\n".join(import_text(tmp_path, text)))["producers"].values()
    assert {topic for producer in producers for topic in producer.get("topics") or [producer["topic"]]} == topics


def test_a_spring_listener_skips_a_record_after_ten_attempts(tmp_path):
    handler = yaml.safe_load("\n".join(import_text(tmp_path, SPRING)))["consumers"]["billing"]["on.failure"]
    assert (handler["retries"], handler["backoff"], handler["then"]) == (9, "0s", "skip")
    shell(tmp_path, "kafkasim run 'my cluster.yaml' --set 'expect=[failures(billing) == 0]'")
    shell(tmp_path, "kafkasim run 'my cluster.yaml' --set consumers.billing.on.failure.fail=5% "
                    "--set 'expect=[given_up(billing) > 0]'")
