"""Imports text as it stands in an issue or a chat. Each line is used, is noise, or is named in a warning.

The program must be on the PATH. KAFKASIM_PASTE_SEEDS sets the number of seeds of the property.
"""

import functools
import json
import os
import pathlib
import random
import re
import subprocess
import textwrap

import pytest
import yaml

SECRET = "hunter2"
TOPIC = """Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: retention.ms=259200000,min.insync.replicas=2
\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3
"""
TOPIC_CONFIG = {"retention.ms": 259200000, "min.insync.replicas": 2}
TOPIC_VALUES = {"topics/t": {"assignment": [[1, 2, 3]], "config": TOPIC_CONFIG}}
KCAT = """Metadata for all topics (from broker -1: kafka.example:9092/bootstrap):
 2 brokers:
  broker 1002 at b.example:9092 (controller)
  broker 1001 at a.example:9092
 1 topics:
  topic "t" with 2 partitions:
    partition 1, leader 1001, replicas: 1001,1002, isrs: 1001,1002
    partition 0, leader -1, replicas: 1002,1001, isrs: , Broker: Leader not available
"""
BROKER = """[2025-01-01 10:00:00,000] INFO KafkaConfig values:
\tbroker.rack = null
\tlog.retention.hours = 168
\tmin.insync.replicas = 2
\tnode.id = 1
\tprocess.roles = [broker, controller]
\tssl.key.password = [hidden]
\tzookeeper.connect = null
 (kafka.server.KafkaConfig)
[2025-01-01 10:00:01,000] INFO Kafka version: 3.6.1 (org.apache.kafka.common.utils.AppInfoParser)
"""
CONSUMER = "INFO ConsumerConfig values:\n\tgroup.id = g\n"
OFFSETS = "TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
MIN_ISR = "  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2}\n"
TWO_MEMBERS = {"consumers/g": {"topics": ["t"], "members": 2, "process": "1ms"}, "topics/t": {"partitions": 2}}
SEVEN_RECORDS = {"consumers/g/config": {"max.poll.records": 7}}
STRIMZI = """apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    replicas: 4
    config:
      num.partitions: 7
"""
FOUR_BROKERS = {"cluster/brokers": 4}

SAMPLES = {path.stem: path.read_text() for path in sorted(pathlib.Path(__file__).with_name("pasted").iterdir())}
SAMPLES |= {"kcat": KCAT, "broker-log": BROKER, "topic": TOPIC}


def run_import(text):
    return subprocess.run(["kafkasim", "import", "-"], input=text, capture_output=True, text=True)


def fenced(*blocks):
    return "".join(f"```\n{block.strip()}\n```\n" for block in blocks)


def service_with(command):
    create = "kafka-topics.sh --create --topic t --bootstrap-server localhost:9092"
    return f"services:\n  bundle:\n    image: example/kafka\n    command: sh -c '{create} & {command}'"


@functools.cache
def imported(text):
    """Returns the scenario, which is None if the text is refused, and the lines that the warnings name."""
    done = run_import(text)
    assert done.returncode == (0 if done.stdout else 2)
    assert SECRET not in done.stdout + done.stderr
    named = set()
    for ranges in re.findall(r"^warning: .*?, lines? ([-\d, ]+):", done.stderr, re.MULTILINE):
        for first, last in re.findall(r"(\d+)-?(\d*)", ranges):
            named.update(range(int(first), int(last or first) + 1))
    return yaml.safe_load(done.stdout), named


def interleaved(*logs):
    rows = zip(*(log.splitlines() for log in logs), strict=True)
    return "".join(f"kafka-{index}  | {line}\n" for row in rows for index, line in enumerate(row))


# The text, values of the scenario by their paths, and the lines in warnings.
CASES = {
    "wrapped number": (TOPIC.replace("2592", "2592\n"), TOPIC_VALUES, {1, 2}),
    "wrapped name": (TOPIC.replace("insync", "in\nsync"), TOPIC_VALUES, {1, 2}),
    "wrapped after a comma": (TOPIC.replace(",min", ",\n  min"), TOPIC_VALUES, {1, 2}),
    "shortened value": (TOPIC.replace("00000", "..."), {"topics/t/config": {"min.insync.replicas": 2}}, {1}),
    "old topics": (TOPIC.replace(": ", ":"), TOPIC_VALUES, set()),
    "prose": (f"Hello\n```text\n{TOPIC}```\nThanks", TOPIC_VALUES, {1, 6}),
    "described twice": (TOPIC.replace("1,2,3", "3,2,1") + TOPIC, TOPIC_VALUES, {4}),
    "reassignment": (TOPIC.replace("3\tIsr: 1,2,3", "3,4 Isr: 1 Adding Replicas: 4"), TOPIC_VALUES, {2}),
    "kcat": (KCAT, {"cluster/brokers": 2, "topics/t/assignment": [[2, 1], [1, 2]]}, set()),
    "broker": (BROKER, {"kafka": "3.6.1", "cluster/config": {"min.insync.replicas": 2}}, set()),
    "broker and client": (BROKER + CONSUMER + "max.poll.records = 7", {"kafka": "3.6.1"} | SEVEN_RECORDS, set()),
    "broker without heading": (BROKER.split("\n", 1)[1], {"cluster/config": {"min.insync.replicas": 2}}, {1}),
    "interleaved brokers": (
        interleaved(BROKER, BROKER.replace("id = 1", "id = 2").replace("168", "24")),
        {"cluster/brokers.config": {2: {"log.retention.hours": 24}}}, set()),
    "gap": (CONSUMER + "\t...\n<snip>\n\tmax.poll.records = 7", SEVEN_RECORDS, {4}),
    "mention": (CONSUMER + "max.poll.records = 7\nI also tried fetch.min.bytes = 9", SEVEN_RECORDS, {4}),
    "admin client": (
        CONSUMER + "max.poll.records = 7\nAdminClientConfig values:\nrequest.timeout.ms = 9", SEVEN_RECORDS, {4, 5}),
    "one line": (
        "INFO 1 --- [main] ProducerConfig : ProducerConfig values: acks = 1 client.id = linger.ms = 30",
        {"producers/producer/config": {"acks": 1, "linger.ms": 30}}, set()),
    "logged twice": (
        f"{CONSUMER}client.id = \n{CONSUMER}client.id = consumer-1\nINFO Kafka version : 0.10.0.1",
        {"consumers/g": {"topics": ["events"], "process": "1ms"}}, set()),
    "no group column": (
        f"$ kafka-consumer-groups.sh \\\n --group g\n{OFFSETS}t 0 4 4 0 c-a /h c\nt 1 4 4 0 c-b/h c",
        TWO_MEMBERS, set()),
    "groups of 0.9": (
        "GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\n"
        "g, t, 0, 1, 1, 0, c-1_/h\ng, t, 1, unknown, 1, unknown, c-2_/h", TWO_MEMBERS, set()),
    "rows through grep": ("g t 0 4 4 0 c-a /h c\ng t 1 4 4 0 c-b /h c", TWO_MEMBERS, set()),
    "members": (
        "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\ng rdkafka-a /h rdkafka 5 a(0,1,2), b(0,1)",
        {"topics": {"a": {"partitions": 3}, "b": {"partitions": 2}}, "consumers/g/client": "librdkafka"}, set()),
    "missing newline": (
        f"GROUP {OFFSETS}g t 0 8 11 3 - - -All configs for broker 1 are:\n{MIN_ISR}",
        {"cluster/config": {"min.insync.replicas": 2}, "consumers/g/topics": ["t"]}, set()),
    "configs through grep": (
        f"$ kafka-configs --describe --all --topic t | grep s\n{MIN_ISR}retention.ms=9 sensitive=false synonyms={{}}",
        {"topics/t": {"config": {"min.insync.replicas": 2, "retention.ms": 9}}, "cluster/config": None}, set()),
    "configs without a command": (MIN_ISR, {"topics/unnamed/config/min.insync.replicas": 2}, {1}),
    "properties": (
        f"{TOPIC}$ cat server.properties\nmin.insync.replicas=3\n$ cat producer.properties\nacks=0",
        {"cluster/config/min.insync.replicas": 3, "producers/producer/config/acks": 0} | TOPIC_VALUES, set()),
    "captions": (
        "Broker config:\nmin.insync.replicas=2\n\nMy producer settings:\nacks=0",
        {"cluster/config/min.insync.replicas": 2, "producers/producer/config/acks": 0}, set()),
    "quoted properties": ("> acks=1\n> acks=0\n> 00", {"producers/producer/config/acks": 0}, {1, 3}),
    "missing topics": (KCAT.replace("1 topics", "7 topics"), {"cluster/brokers": 2}, {5}),
    "end of an unknown block": (
        "retries = 5\nssl.provider = null\nINFO ProducerConfig values:\nclient.id = p\nacks = 0",
        {"producers": {"p": {"topic": "events", "rate": "20/s", "config": {"acks": 0}}}}, {1, 2}),
    "setting after the end of a block": (
        CONSUMER + "max.poll.records = 7\nINFO Kafka version: 3.6.1\nrequest.timeout.ms = 9", SEVEN_RECORDS, {5}),
    "missing second heading": (CONSUMER + "...\nlinger.ms = 4\nrequest.timeout.ms = 9000", {}, {4, 5}),
    "unreadable second heading": (
        KCAT + 'topic "<x>" with 1 partitions:\npartition 2, leader 1001, replicas: 1001, isrs: 1001',
        {"topics/t/assignment": [[2, 1], [1, 2]]}, {9, 10}),
    "second table without a group": (
        f"Consumer group 'g' has no active members.\n{OFFSETS}t 0 4 4 0 - - -\n{OFFSETS}u 0 4 4 0 c-a /h c",
        {"consumers/g/topics": ["t"]}, {5}),
    "settings in other log lines": (
        TOPIC + "INFO New log {segment.ms -> 9}\nDEBUG linger.ms: 4", TOPIC_VALUES, {3, 4}),
    "transaction topic": (
        "Topic: __transaction_state PartitionCount: 5 ReplicationFactor: 2 Configs:",
        {"cluster/config/transaction.state.log.num.partitions": 5}, set()),
    "stated version": ("* Kafka Version: v2.8.1\n" + TOPIC, {"kafka": "2.8.1"}, set()),
    "stated version and a file": (
        "- [x] Apache Kafka version: kafka_2.13-3.6.1\nnum.partitions=4", {"kafka": "3.6.1"}, set()),
    "stated version and an older client": (
        f"Broker version: 3.6.1\n{CONSUMER}INFO Kafka version: 2.8.1", {"kafka": "3.6.1"}, set()),
    "versions of other products": (
        f"{TOPIC}\nSpring Kafka version: 2.2.1\n\nReactor-Kafka version: 1.1.0", {"kafka": None}, {4, 6}),
    "file in a message": (
        "My file:\n```yaml\nservices:\n  k:\n    image: apache/kafka:3.9.1\n```\nAny idea?",
        {"kafka": "3.9.1"}, {1, 7}),
    "short stated version": ("Apache Kafka 3.6.1\n" + TOPIC, {"kafka": "3.6.1"}, set()),
    "address of a broker": ("Broker: 3.6.1.20\n\n" + TOPIC, {"kafka": None}, {1}),
    "stated version and the tag latest": (
        "Brokers: 2.5.1\nservices:\n  k:\n    image: wurstmeister/kafka\n"
        "    environment: {KAFKA_ZOOKEEPER_CONNECT: z}", {"kafka": "2.5.1"}, set()),
    "labels of two pods": (
        "a-0 app INFO ConsumerConfig values:\nb-0 app INFO ConsumerConfig values:\na-0 app \tgroup.id = g\n"
        "b-0 app \tgroup.id = h\na-0 app \tmax.poll.records = 7", SEVEN_RECORDS | {"consumers/h/config": None}, set()),
    "label without a heading": (
        "k-0 kafka \tbroker.rack = null\nk-0 kafka \tnum.partitions = 4", {"cluster/config/num.partitions": 4}, {1}),
    "YAML between sentences": (f"We run this:\n{STRIMZI}\nIs it safe?", FOUR_BROKERS, {1, 11}),
    "YAML between backticks": (f"shop.yaml\n`\n{STRIMZI}`", FOUR_BROKERS, {1}),
    "YAML as inline code": (f"shop.yaml\n`{STRIMZI.strip()}`", {"cluster/config/num.partitions": 7}, {1}),
    "YAML in Jira": ("{code:yaml}\n" + STRIMZI + "{code}", FOUR_BROKERS, {1, 10}),
    "two YAML files and a sentence": (
        STRIMZI + "The service has\nspring:\n  kafka.consumer: {group-id: g, max-poll-records: 7}",
        FOUR_BROKERS | SEVEN_RECORDS, {9, 10, 11}),
    "file and another block": (fenced(STRIMZI, f"login {SECRET}"), FOUR_BROKERS, {11, 12}),
    "file and a mentioned setting": (fenced(STRIMZI) + "Is num.partitions=2 better?", FOUR_BROKERS, {11}),
    "block without an end": ("Our cluster\n```yaml\n" + STRIMZI, FOUR_BROKERS, {1}),
    "two files": (
        fenced(STRIMZI, "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.max-poll-records=7"),
        FOUR_BROKERS | SEVEN_RECORDS, {11, 12, 13}),
    "two properties files": (
        fenced("num.partitions=4", "group.id=g\nmax.poll.records=7"),
        {"cluster/config/num.partitions": 4} | SEVEN_RECORDS, {4, 5, 6}),
    "summary in a sentence": (TOPIC.replace("Topic: t\t", "The tool shows ", 1), TOPIC_VALUES, {1}),
    "summary after a command": (TOPIC.replace("Topic: t\t", "kafka-topics --describe gave ", 1), TOPIC_VALUES, {1}),
    "summary of another topic": ("PartitionCount: 8 ReplicationFactor: 1 Configs:\n" + TOPIC, TOPIC_VALUES, {1}),
    "supervised broker": (service_with("exec /usr/bin/supervisord"), {"cluster/brokers": 1}, set()),
    "inline code": ("`acks=0\nlinger.ms=4`", {"producers/producer/config": {"acks": 0, "linger.ms": 4}}, set()),
    "secret in a property": (f"linger.ms=9\nacks=1 ssl.key.password={SECRET}", {}, set()),
    "secret in a log": (f"{CONSUMER}isolation.level = {SECRET}\n{SECRET}\nssl.key.password = {SECRET}", {}, {3, 4}),
}


@pytest.mark.parametrize("name", CASES)
def test_case(name):
    text, values, warned = CASES[name]
    scenario, named = imported(text)
    assert {path: functools.reduce(dict.get, path.split("/"), scenario) for path in values} == values
    assert named == warned


def test_an_omission_names_the_client_if_the_other_one_has_the_setting():
    name = "max.in.flight.requests.per.connection"
    text = f"socket.timeout.ms=9000\n{name}=3"
    done = subprocess.run(["kafkasim", "import", "-"], input=text, capture_output=True, text=True, check=True)
    assert yaml.safe_load(done.stdout)["producers"]["producer"]["config"][name] == 3
    assert re.search(f"{name}.* consumer", done.stderr)


def test_broken_yaml_is_not_read_as_properties():
    assert imported(STRIMZI.replace("    config", "   config"))[0] is None


def test_a_service_that_may_be_a_broker_is_named():
    assert "bundle" in run_import(service_with("launch-all")).stderr


BINDING = """spring.cloud.stream.bindings.{0}-out-0.binder={0}
spring.cloud.stream.binders.{0}.type=kafka
spring.cloud.stream.binders.{0}.environment.spring.cloud.stream.kafka.binder.brokers={1}
"""
CHANNEL = "mp.messaging.outgoing.{0}.connector=smallrye-kafka\nmp.messaging.outgoing.{0}.bootstrap.servers={1}\n"
SPRING_CLIENT = "spring.kafka.{0}.bootstrap-servers={1}\n"
LOGGED_CLIENT = "INFO ProducerConfig values:\nbootstrap.servers = [{1}]\nclient.id = {0}\n"


@pytest.mark.parametrize("client", [BINDING, CHANNEL, SPRING_CLIENT, LOGGED_CLIENT])
@pytest.mark.parametrize(("address", "differs"), [("west:9092", True), ("west:9092,east:9092", False)])
def test_a_comment_states_that_clients_of_different_addresses_share_the_cluster(client, address, differs):
    done = run_import(client.format("producer", "east:9092") + client.format("consumer", address))
    assert done.returncode == 0
    assert ("bootstrap addresses" in done.stdout) == differs


def with_prefix(prefix):
    return lambda text: "".join(f"{prefix.format(number)}{line}\n" for number, line in enumerate(text.splitlines()))


def folded(line, width):
    return [line[start:start + width] for start in range(0, len(line), width)]


def wrapped(wrap, width):
    return lambda text: "\n".join("\n".join(wrap(line.expandtabs(), width)) for line in text.splitlines())


FORMS = {
    "mail": with_prefix("> > "),
    "compose": with_prefix("\x1b[36mkafka_1  |\x1b[0m "),
    "kubectl": with_prefix("[pod/kafka-0/kafka] 2025-01-01T10:00:00.{}Z "),
    "stern": with_prefix("shop-kafka-0 kafka "),
    "stern with times": with_prefix("prod shop-kafka-0 kafka 2025-01-01T10:00:00.{}Z "),
    "journal": with_prefix("Jan 01 10:00:00 host start.sh[7]: "),
    "grep": with_prefix("out.txt:{}: "),
    "grep -n": with_prefix("{}:"),
    "markdown": lambda text: f"```console\r\n{text}\n```".replace("\n", "\r\n\r\n"),
    "terminal": wrapped(folded, 80),
    "editor": wrapped(functools.partial(textwrap.wrap, break_on_hyphens=False, break_long_words=False), 72),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("name", [name for name in SAMPLES if not name.startswith(("2.8", "4.3"))])
@pytest.mark.sampled(6)
def test_a_common_form_gives_the_same_scenario(name, form):
    assert imported(FORMS[form](SAMPLES[name]))[0] == imported(SAMPLES[name])[0]


@pytest.mark.parametrize("name", ["broker-log", "3.9-clients", "4.3-topics", "kcat", "2.8-topic-configs", "3.9-groups"])
def test_lost_line_breaks(name):
    assert imported(SAMPLES[name].replace("\n", " "))[0] == imported(SAMPLES[name])[0]


def test_a_log_in_json():
    for parts in (BROKER.splitlines(keepends=True), re.split(r"\n(?=\[)", BROKER)):
        assert imported("\n".join(json.dumps({"log": part, "stream": "stdout"}) for part in parts)) == imported(BROKER)


def damaged(first, second, draw):
    """Returns the lines that replace two neighbouring lines."""
    cut = draw.randrange(len(first) + 1)
    foreign = draw.choice(["...", "", "Any idea?", SECRET, f'password="{SECRET}";', "12:00:00 WARN slow", "$ date"])
    return draw.choice([
        [first[:cut], first[cut:], second],
        [first[:cut], "  " + first[cut:], second],
        [*folded(first, draw.randrange(20, 120)), second],
        [*textwrap.wrap(first, draw.randrange(20, 120)), second],
        [first + second],
        [first, foreign, second],
        [draw.choice(["> ", "INFO ", "7:", "# ", "Output: ", "* "]) + first, second],
    ])


@pytest.mark.parametrize("seed", range(int(os.environ.get("KAFKASIM_PASTE_SEEDS", "200"))))
@pytest.mark.sampled(10)
def test_the_scenario_is_the_same_or_a_warning_names_the_line(seed):
    draw = random.Random(seed)
    sample = draw.choice(list(SAMPLES.values())).replace("[hidden]", SECRET)
    # A change to a line with a default value would rarely show.
    lines = [line for line in sample.splitlines() if not re.search(r"synonyms=\{(DEFAULT|\})|sasl\.[klo]", line)] + [""]
    at = draw.randrange(len(lines) - 1)
    changed = damaged(lines[at], lines[at + 1], draw)
    scenario, named = imported("\n".join(lines[:at] + changed + lines[at + 2:]))
    is_named = any(at < line <= at + len(changed) for line in named)
    assert is_named or scenario in (None, imported("\n".join(lines))[0]), changed


@pytest.mark.parametrize(("topics", "partitions"), [(420, 30), (6000, 1)])
@pytest.mark.soak
def test_a_large_cluster_gets_partition_counts(topics, partitions):
    lines = []
    for topic in range(topics):
        lines.append(f"Topic: t{topic} PartitionCount: {partitions} ReplicationFactor: 3 Configs: retention.ms=9000")
        lines += [f"Topic: t{topic} Partition: {i} Leader: 1 Replicas: 1,2,3 Isr: 1,2,3" for i in range(partitions)]
    scenario, named = imported("\n".join(lines))
    default = scenario["cluster"].get("config", {}).get("num.partitions")
    assert [topic.get("partitions", default) for topic in scenario["topics"].values()] == [partitions] * topics
    assert not named
