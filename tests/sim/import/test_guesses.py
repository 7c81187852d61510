"""The guesses of an import are harmless, and the defaults that its files leave in force stay.

The program must be on the PATH.
"""

import json
import subprocess

import pytest
import yaml

LISTENER = "spring.kafka.consumer.group-id=invoices\nspring.kafka.consumer.auto-offset-reset=earliest\n"
STREAMS = "spring.kafka.streams.application-id=enricher\n"
EXACTLY_ONCE = STREAMS + "spring.kafka.streams.properties.processing.guarantee=exactly_once_v2\n"
BINDING = "spring.cloud.stream.kafka.binder.brokers=k:9092\nspring.cloud.stream.bindings.pay-in-0.destination=orders\n"
GROUP = "spring.cloud.stream.bindings.pay-in-0.group=billing\n"
TRANSACTIONS = "spring.kafka.producer.transaction-id-prefix=tx-\n"
TOPIC = "spring.kafka.template.default-topic=orders\n"


def brokers(racks="   ", image="apache/kafka:4.1.1", **settings):
    """One broker for each letter, which is its rack. The file has no controller."""
    common = {f"KAFKA_{name.upper()}": value for name, value in settings.items()} | {"KAFKA_PROCESS_ROLES": "broker"}
    return yaml.safe_dump({"services": {
        f"kafka{number}": {"image": image, "environment": common | {"KAFKA_NODE_ID": number}
                           | ({"KAFKA_BROKER_RACK": rack} if rack != " " else {})}
        for number, rack in enumerate(racks, 1)}})


SAFE = {"default_replication_factor": 3, "min_insync_replicas": 2}


def imported(folder, application="", compose=""):
    files = {name: text for name, text in [("application.properties", application), ("compose.yaml", compose)] if text}
    for name, text in files.items():
        (folder / name).write_text(text)
    done = subprocess.run(["kafkasim", "import", *files], cwd=folder, capture_output=True, text=True, check=True)
    (folder / "s.yaml").write_text(done.stdout)
    return yaml.safe_load(done.stdout)


def value_at(scenario, path):
    for key in path.split("/"):
        scenario = (scenario or {}).get(key)
    return scenario


# The application, the Compose file, and values of the scenario. None stands for an absent key.
VALUES = {
    "listener": (LISTENER, "", {
        "consumers/invoices/on.failure": {"fail": "0%", "retries": 9, "backoff": "0s", "then": "skip"},
        "topics/events/config/min.insync.replicas": 2, "cluster/controllers": 3}),
    "a partition for each member": (LISTENER + "spring.kafka.listener.concurrency=4", "", {
        "topics/events/partitions": 4}),
    "binding": (BINDING + GROUP, "", {
        "consumers/billing/group": None,
        "consumers/billing/on.failure":
            {"fail": "0%", "retries": 2, "backoff": "1000ms", "backoff.max": "10000ms", "then": "skip"}}),
    "binding without a group": (BINDING + "spring.cloud.stream.bindings.pay-in-0.consumer.concurrency=2", "", {
        "consumers/payin0/group": "random", "consumers/payin0/members": None}),
    "the binder ignores the group id of Spring Boot": (BINDING + "spring.kafka.consumer.group-id=billing", "", {
        "consumers/payin0/group": "random", "consumers/billing": None}),
    "Streams": (STREAMS, "", {
        "pipelines/enricher-streams/group": "enricher", "pipelines/enricher-streams/delivery": "at_least_once",
        "pipelines/enricher-streams/consumer.config/auto.offset.reset": "earliest", "consumers": None}),
    "exactly-once Streams": (EXACTLY_ONCE + "spring.kafka.streams.properties.commit.interval.ms=500", "", {
        "pipelines/enricher-streams/delivery": "transactional", "pipelines/enricher-streams/from": ["events"],
        "pipelines/enricher-streams/transaction/every": "500ms", "topics/enricher-output/config/min.insync.replicas": 2,
        "pipelines/enricher-streams/producer.config/transaction.timeout.ms": 10000}),
    "example consumer of transactions": (TRANSACTIONS, "", {
        "consumers/consumer/config/isolation.level": "read_committed"}),
    "no guessed read of aborted records": (TRANSACTIONS + LISTENER, "", {
        "producers/producer/topic": "output", "consumers/invoices/topics": ["events"]}),
    "Kafka's defaults stay": (TOPIC, brokers(), {
        "topics/orders": {}, "cluster/config/default.replication.factor": 1}),
    "a topic that the brokers do not create": (TOPIC, brokers(auto_create_topics_enable="false"), {
        "topics/orders": {"replication.factor": 3, "config": {"min.insync.replicas": 2}}}),
    "settings of the brokers stay": (TOPIC, brokers(auto_create_topics_enable="false", min_insync_replicas=1), {
        "topics/orders": {"replication.factor": 3}}),
    "two brokers allow no higher minimum": (TOPIC, brokers("  ", auto_create_topics_enable="false"), {
        "topics/orders": {"replication.factor": 2}}),
    "example clients of an old release": ("", brokers(image="apache/kafka:2.8.1"), {
        "producers/producer/config": {"acks": "all", "enable.idempotence": True},
        "consumers/consumer/config": {"auto.offset.reset": "earliest"}}),
    "three zones": ("", brokers("abc", **SAFE), {"cluster/controllers": 3, "cluster/controllers.rack": None}),
    "two zones": ("", brokers("abab", **SAFE), {"cluster/controllers.rack": ["a", "b", "third-site"]}),
    "known voters stay": ("", brokers("abc", controller_quorum_voters="9@c:9093"), {"cluster/controllers": None}),
}


@pytest.mark.parametrize("name", VALUES)
def test_the_scenario_has_the_value(tmp_path, name):
    application, compose, values = VALUES[name]
    scenario = imported(tmp_path, application, compose)
    assert {path: value_at(scenario, path) for path in values} == values


# The application, the Compose file, and rows that fail. No row fails if that set is empty.
REVIEWS = {
    "listener": (LISTENER, "", set()),
    "a commit after each record": (LISTENER + "spring.kafka.listener.ack-mode=record", "", set()),
    "binding": (BINDING + GROUP, "", set()),
    "exactly-once Streams": (EXACTLY_ONCE, "", set()),
    "transactions": (TRANSACTIONS + LISTENER, "", set()),
    "three zones": ("", brokers("abc", **SAFE), set()),
    "binding without a group": (BINDING, "", {"deploy", "member-crash"}),
    "Kafka's default of one replica": (TOPIC, brokers(), {"broker-gone"}),
}


@pytest.mark.parametrize("name", REVIEWS)
@pytest.mark.soak
def test_only_the_files_make_a_review_fail(tmp_path, name):
    application, compose, failing = REVIEWS[name]
    imported(tmp_path, application, compose)
    done = subprocess.run(["kafkasim", "review", "s.yaml", "--json"], cwd=tmp_path, capture_output=True, text=True,
                          check=False)
    assert done.returncode == (1 if failing else 0)
    [design] = json.loads(done.stdout)["designs"]
    assert {row["fault"] for row in design["rows"] if row["verdict"] == "fail"} >= failing
