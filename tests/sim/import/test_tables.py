"""Imports generated tables of topics and groups, and compares the first state of the scenario with them.

Each difference needs a comment in the scenario. The program must be on the PATH.
"""

import json
import os
import random
import subprocess
import uuid
from typing import NamedTuple

import pytest
import yaml

FIRST_SEED = 1000 * int(os.environ.get("KAFKASIM_SEED", "0"))


class Member(NamedTuple):
    id: str
    client: str
    instance: str
    topics: list
    partitions: set


def kafkasim(*words, text=None):
    return subprocess.run(["kafkasim", *words], input=text, capture_output=True, text=True, check=True).stdout


def new_members(rng, topics):
    """They have one subscription, one topic each, or any topics. None, all or some of them are static."""
    shape, static = rng.choice(["equal", "one", "any"]), rng.choice([0, 0, 1, 0.5])
    members = []
    for number in range(rng.choice([1, 2, 3, 4, 12])):
        size = {"equal": len(topics), "one": 1, "any": rng.randint(1, len(topics))}[shape]
        client, instance = f"consumer-shop-{number}", f"pod-{number}" if rng.random() < static else ""
        member_id = f"{instance or client}-{uuid.UUID(int=rng.getrandbits(128))}"
        members.append(Member(member_id, client, instance, rng.sample(sorted(topics), size), set()))
    return sorted(members, key=lambda member: (not member.instance, member.id))


def assign(rng, members, topics, assignor):
    """With `range`, the result is Kafka's. Otherwise it is any balanced one, as after earlier rebalances."""
    for topic, replicas in topics.items():
        readers = [member for member in members if topic in member.topics]
        partitions = [(topic, number) for number in range(len(replicas))]
        for place, reader in enumerate(readers):
            count = -(-len(partitions) // (len(readers) - place)) if assignor == "range" else 0
            reader.partitions.update(partitions[:count])
            del partitions[:count]
        for partition in partitions if readers else []:
            min(readers, key=lambda reader: (len(reader.partitions), rng.random())).partitions.add(partition)


def pasted_text(rng, members, topics, assignor):
    lines = []
    for topic, replicas in topics.items():
        lines.append(f"Topic: {topic}\tPartitionCount: {len(replicas)}\tReplicationFactor: 2\tConfigs: ")
        for number, (one, other) in enumerate(replicas):
            brokers = f"Leader: {one}\tReplicas: {one},{other}\tIsr: {one},{other}"
            lines.append(f"\tTopic: {topic}\tPartition: {number}\t{brokers}")
    lines.append("\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID")
    owners = {partition: f"{one.id} /192.0.2.1 {one.client}" for one in members for partition in one.partitions}
    rows = [(topic, number) for topic, replicas in topics.items() for number in range(len(replicas))]
    lines += [f"shop {row[0]} {row[1]} 5 5 0 {owners.get(row, '- - -')}" for row in rng.sample(rows, len(rows))]
    lines.append("\nGROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS")
    lines += [f"shop {one.id} {one.instance} /192.0.2.1 {one.client} {len(one.partitions)}" for one in members]
    lines.append("\nGROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS")
    lines.append(f"shop 192.0.2.9:9092 (1) {assignor} Stable {len(members)}")
    return "\n".join(lines) + "\n"


def imported(folder, text):
    """Returns the scenario, its comments, and the partitions of each member at its start."""
    made = kafkasim("import", "-", text=text)
    (folder / "made.yaml").write_text(made)
    result = json.loads(kafkasim("run", folder / "made.yaml", "--json", "--set", "duration=100ms"))
    comments = " ".join(line[2:] for line in made.splitlines() if line.startswith("#"))
    return yaml.safe_load(made), comments, sorted(map(sorted, result["groups"]["shop"]["assignment"].values()))


def static_members(group):
    members = group.get("members", 1)
    if isinstance(members, int):
        return members if group.get("static") else 0
    return sum(bool(member.get("static", group.get("static"))) for member in members.values())


@pytest.mark.parametrize("seed", range(FIRST_SEED, FIRST_SEED + 60))
def test_the_first_state_is_that_of_the_tables(tmp_path, seed):
    rng = random.Random(seed)
    names = rng.sample(["orders", "payments", "refunds", "audit.log"], rng.randint(1, 4))
    topics = {name: [rng.sample([1, 2, 3], 2) for _ in range(rng.choice([1, 2, 3, 6, 13]))] for name in names}
    topics[names[0]] += [[1, 2], [2, 3]]  # each broker has a replica, so that it keeps its id
    members = new_members(rng, topics)
    assignor = rng.choice(["range", "range", "roundrobin", "cooperative-sticky", "uniform"])
    assign(rng, members, topics, assignor)
    scenario, comments, owned = imported(tmp_path, pasted_text(rng, members, topics, assignor))

    assert {name: topic["assignment"] for name, topic in scenario["topics"].items()} == topics
    group = scenario["consumers"]["shop"]
    assert (len(owned), static_members(group)) == (len(members), sum(bool(one.instance) for one in members))
    assert set(group["topics"]) == {topic for one in members for topic, _ in one.partitions}
    assert all(name in comments for name in topics.keys() - group["topics"])
    is_equal = owned == sorted(sorted(f"{topic}-{number}" for topic, number in one.partitions) for one in members)
    assert is_equal or "other partitions" in comments
    # The order of a static member without partitions is the only one that the scenario cannot keep.
    if assignor == "range" and all(one.partitions or not one.instance for one in members):
        assert is_equal
        assert "other partitions" not in comments


PREFIX = "2026-03-01 09:00:00.100 INFO o.a.k.c.c.KafkaConsumer - [Consumer {}clientId=consumer-shop-{}, groupId=shop] "
ONE, TWO, STATIC = PREFIX.format("", 1), PREFIX.format("", 2), PREFIX.format("instanceId=pod-0, ", 2)
HEADER = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
ROW = "shop {} 0 1 1 0 {}-11111111-1111-4111-8111-111111111111 /192.0.2.1 consumer-shop-{}\n"
LEADER = "Finished assignment for group: {x=Assignment(partitions=[a-0]), y=Assignment(partitions=[b-0])}"
APART = [["a-0"], ["b-0"]]


@pytest.mark.parametrize(
    ("text", "owned", "static"),
    [
        (HEADER + ROW.format("a", "consumer-shop-1", 1) + ROW.format("b", "consumer-shop-2", 2), APART, 0),
        (HEADER + ROW.format("a", "pod-0", 1) + ROW.format("b", "pod-1", 2), APART, 2),
        (f"{ONE}Subscribed to topic(s): a\n{TWO}Subscribed to topic(s): b\n", APART, 0),
        (f"{ONE}Subscribed to topic(s): a\n{STATIC}Subscribed to topic(s): b\n", APART, 1),
        (f"{ONE}Adding newly assigned partitions: a-0\n{TWO}Adding newly assigned partitions: b-0\n", APART, 0),
        (HEADER + ROW.format("a", "consumer-shop-1-0", 1), [["a-0"]], 1),
        (f"{ONE}{LEADER}\n", APART, 0),
        (f"{STATIC}Adding newly assigned partitions: a-0, a-1\n", [["a-0", "a-1"]], 1),
    ],
)
def test_members_keep_their_topics_and_stay_static(tmp_path, text, owned, static):
    scenario, _, first_state = imported(tmp_path, text)
    assert (first_state, static_members(scenario["consumers"]["shop"])) == (owned, static)


def test_logged_subscriptions_stay_although_a_member_owns_no_partition_of_one_topic(tmp_path):
    text = f"{ONE}Subscribed to topic(s): a, b\n{TWO}Subscribed to topic(s): a, b\n{ONE}{LEADER}\n"
    scenario, comments, _ = imported(tmp_path, text)
    assert (scenario["consumers"]["shop"]["members"], "other partitions" in comments) == (2, True)


def test_a_table_that_only_counts_the_partitions_gets_a_comment(tmp_path):
    rows = "".join(f"shop rdkafka-{count} /192.0.2.1 rdkafka {count}\n" for count in (5, 1))
    assert "other partitions" in imported(tmp_path, f"GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS\n{rows}")[1]


def test_the_member_ids_of_the_consumer_protocol(tmp_path):
    scenario, _, _ = imported(tmp_path, HEADER + "shop a 0 1 1 0 Xq3vR0d1TQ-abcdEFGH12w /192.0.2.1 consumer-shop-1\n")
    assert scenario["consumers"]["shop"]["config"] == {"group.protocol": "consumer"}
