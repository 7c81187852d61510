"""Imports logged assignments, tables of members, code, calls of Helm and variables. The program must be on the PATH."""

import functools
import re
import subprocess

import pytest
import yaml
from test_lines import CONSUMER, FORMS, FOUR_BROKERS, OFFSETS, SECRET, STRIMZI, fenced, imported, run_import

JAVA = "INFO [Consumer clientId=c-1, groupId=g] "
ADDED = JAVA + "Adding newly assigned partitions: "
NATIVE = "%7|17.5|ASSIGN|rdkafka#consumer-1| [thrd:main]: "
CHANGES = """
\tAssigned partitions:                       [t-0]
\tCurrent owned partitions:                  [t-0, t-3]
\tAdded partitions (assigned - owned):       []
\tRevoked partitions (owned - assigned):     [t-3]
"""
FOUR = {"topics": {"t": {"partitions": 4}}, "consumers/g/topics": ["t"]}
ASSIGNED = {"topics": FOUR["topics"], "consumers/g/assign": ["t-0", "t-3"], "consumers/g/topics": None}
TWO = FOUR | {"consumers/g/members": 2}
LIBRDKAFKA = {"consumers/g/client": "librdkafka"}
COOPERATIVE = {"partition.assignment.strategy": "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}
START = "INFO 7 --- [main] example.Shop : Starting Shop using Java 25 with PID 7 (/shop.jar)\n"
OTHER_START = START.replace("Shop", "Mailer")
PRODUCER = "INFO ProducerConfig values:\n\tclient.id = {}\n\tlinger.ms = {}\n"
SHARE = JAVA.replace("[Consumer", "[ShareConsumer")
SHARED = {"consumers/g/share": True, "consumers/g/config": None}
NEW_PROTOCOL = {"consumers/g/config": {"group.protocol": "consumer"}}
JOINED = "Successfully joined group with generation Generation{generationId=2, memberId='c-1-a', protocol='%s'}"
LISTENER = "INFO 1 --- [r#0-0-C-1] KafkaMessageListenerContainer : g: partitions assigned: [t-3]"
BINDER = f"INFO [container-0-C-1] {ADDED}t-3"
# The defaults of DefaultErrorHandler, and of ConsumerProperties in Spring Cloud Stream.
HANDLER = {"fail": "0%", "retries": 9, "backoff": "0s", "then": "skip"}
BINDING = {"fail": "0%", "retries": 2, "backoff": "1000ms", "backoff.max": "10000ms", "then": "skip"}


def logged_member(number, topic, records=500):
    return (
        f"INFO ConsumerConfig values:\n\tclient.id = c-{number}\n\tgroup.id = g\n\tmax.poll.records = {records}\n"
        f"{JAVA.replace('c-1', f'c-{number}')}Subscribed to topic(s): {topic}\n")


# Each case has the text, values of the scenario by their paths, and the lines in warnings.
LOGS = {
    "list in brackets": (f"{CONSUMER}\n{JAVA}Subscribed to topic(s): t\n{ADDED}[t-3, t-0]", FOUR, set()),
    "assign()": (f"{CONSUMER}{JAVA}Assigned to partition(s): t-0, t-3 (org.apache.Consumer)", ASSIGNED, set()),
    "assign() of the new consumer": (f"{JAVA}Assigned to partition(s): [t-3, t-0]", ASSIGNED, set()),
    "assign() of older releases": (f"{JAVA}Subscribed to partition(s): t-0, t-3", ASSIGNED, set()),
    "assign() without a group.id": (
        f"{JAVA.replace('=g', '=null')}Assigned to partition(s): t-0\n{JAVA}Subscribed to topic(s): t",
        {"consumers/consumer/assign": ["t-0"], "consumers/consumer/commit": "none", "consumers/g/topics": ["t"]},
        set()),
    "assign() that is cut off": (
        f"{CONSUMER}{JAVA}Assigned to partition(s): t-0, t", {"consumers/g/assign": None}, {3}),
    "pattern": (
        f"{JAVA}Subscribed to pattern: 't|u.*'\n{ADDED}t-3",
        {"topics": FOUR["topics"], "consumers/g/pattern": "t|u.*", "consumers/g/topics": None}, set()),
    "pattern without a known topic": (
        JAVA + r"Subscribed to pattern: '(eu|us)\.orders-\d+'",
        {"topics": {"eu.orders-1": {"config": {"min.insync.replicas": 2}}}}, set()),
    "pattern on the broker": (
        f"{JAVA}Subscribing to regular expression t.* (org.apache.Consumer)", {"consumers/g/pattern": "t.*"}, set()),
    "list before the logger": (ADDED + "t-0, t-3 (org.apache.kafka.Coordinator)", FOUR, set()),
    "group after the list": ("INFO Setting newly assigned partitions [t-3] for group g", FOUR, set()),
    "revocation": (f"{JAVA}Revoke previously assigned partitions t-3\n{ADDED}", FOUR, set()),
    "JSON log": (f'{{"level":"INFO","message":"{ADDED}t-0, t-3"}}', FOUR, set()),
    "numbers in names": (ADDED + "a-7-1, b.v2-0", {"topics/a-7/partitions": 2, "topics/b.v2/partitions": 1}, set()),
    "shortened list": (ADDED + "[t-3, ...", FOUR, {1}),
    "two clients": (f"{ADDED}t-0\n{ADDED}t-1\n{ADDED.replace('c-1', 'c-2')}t-3", TWO, set()),
    "two members after a start": (
        START + logged_member(1, "t") + logged_member(2, "t"), {"consumers/g/members": 2}, set()),
    "restart with another client id and setting": (
        START + logged_member(1, "t") + START + logged_member(2, "t", 7),
        {"consumers/g/members": None, "consumers/g/config": {"max.poll.records": 7}}, {10}),
    "restart of members with their own topics": (
        logged_member(1, "t") + logged_member(2, "u") + START + logged_member(3, "t") + logged_member(4, "u"),
        {"consumers/g/members": {1: {"topics": ["t"]}, 2: {"topics": ["u"]}}}, {14}),
    "start of another application": (
        START + logged_member(1, "t", 7) + OTHER_START + f"{JAVA.replace('=g', '=h')}Subscribed to topic(s): u",
        {"consumers/g/config": {"max.poll.records": 7}, "consumers/h/topics": ["u"]}, set()),
    "restart without a group": (
        f"{START}{JAVA}Subscribed to topic(s): t\n{START}{JAVA.replace('=g', '=h')}Subscribed to topic(s): u",
        {"consumers/g/topics": ["t"], "consumers/h/topics": ["u"]}, {3}),
    "banner": (
        "  /\\_/`|,(_)\n :: Spring Boot ::   (v4.0.0)\n" + START + logged_member(1, "t"),
        {"consumers/g/topics": ["t"]}, set()),
    "group leader": (
        JAVA + "Finished assignment for group at generation 2: "
        "{c-1-a=Assignment(partitions=[t-0]), c-1-b=Assignment(partitions=[t-2, t-3], userDataSize=4)}", TWO, set()),
    "member after the leader's line": (
        f"{JAVA}Finished assignment: {{a=Assignment(partitions=[t-3])}}\n{ADDED.replace('c-1', 'c-2')}t-3", TWO, set()),
    "shortened leader's line": (JAVA + "Finished assignment: {a=Assignment(partitions=[t-3]), b=As", FOUR, {1}),
    "member with few partitions": (fenced("num.partitions=4", ADDED + "t-1"), FOUR, set()),
    "Spring's threads": (
        "".join(f"INFO 1 --- [r#0-{n}-C-1] Container : g: partitions assigned: [t-{n}]\n" for n in (0, 3)), TWO, set()),
    "cooperative": (f"{JAVA}Updating assignment with{CHANGES}", FOUR | {"consumers/g/config": COOPERATIVE}, set()),
    "consumer protocol": (
        f"{JAVA}Reconciling assignment with local epoch 1\n\tMember:   Ab_1{CHANGES}",
        FOUR | {"consumers/g/config": {"group.protocol": "consumer"}}, set()),
    "Spring": (LISTENER, FOUR, set()),
    "Spring's container commits and handles errors": (
        LISTENER,
        {"consumers/g/commit": "sync", "consumers/g/on.assigned": "commit", "consumers/g/on.failure": HANDLER},
        set()),
    "Spring's container with automatic commits": (
        f"INFO ConsumerConfig values:\n\tenable.auto.commit = true\n\tgroup.id = g\n{LISTENER}",
        {"consumers/g/commit": None, "consumers/g/on.assigned": None, "consumers/g/on.failure": HANDLER}, set()),
    "Spring's container beside its file": (
        fenced("spring.kafka.consumer.group-id=g\nspring.kafka.listener.ack-mode=record", LISTENER),
        {"consumers/g/commit": "sync.record", "consumers/g/config": None}, set()),
    "Spring's binder": (BINDER, {"consumers/g/on.failure": BINDING}, set()),
    "no container": (f"{ADDED}t-3", {"consumers/g/commit": None, "consumers/g/on.failure": None}, set()),
    "share consumer": (f"{SHARE}Subscribed to topics: t", SHARED | {"consumers/g/topics": ["t"]}, set()),
    "share consumer's assignment": (f"{SHARE}Reconciling assignment with local epoch 1{CHANGES}", FOUR | SHARED, set()),
    "share consumer's settings": (
        "INFO ShareConsumerConfig values:\n\tenable.auto.commit = true\n\tgroup.id = g\n"
        "\tshare.acknowledgement.mode = explicit",
        SHARED | {"consumers/g/config": {"share.acknowledgement.mode": "explicit"}}, set()),
    "logger of the consumer protocol": (
        JAVA.replace("INFO", "INFO AsyncKafkaConsumer -") + "Subscribed to topic(s): t", NEW_PROTOCOL, set()),
    "pattern of the consumer protocol": (f"{JAVA}Subscribing to regular expression t.*", NEW_PROTOCOL, set()),
    "assignor of a generation": (
        f"{JAVA}{JOINED % 'cooperative-sticky'}\n{ADDED}t-3", FOUR | {"consumers/g/config": COOPERATIVE}, set()),
    "default assignor of a generation": (f"{JAVA}{JOINED % 'range'}\n{ADDED}t-3", {"consumers/g/config": None}, set()),
    "generation of Kafka Connect": (
        f"INFO [Worker clientId=w, groupId=h] {JOINED % 'sessioned'}\n{ADDED}t-3", {"consumers/h": None}, set()),
    "stack trace": (f"{ADDED}t-3\n\tat a.Shop.<init>(Shop.java:9)\n\t... 19 common frames omitted", FOUR, set()),
    "old Spring": (CONSUMER + "INFO KafkaMessageListenerContainer: partitions assigned:[t-3]", FOUR, set()),
    "librdkafka": (
        f'{NATIVE}Group "g": new assignment of 2 partition(s)\n{NATIVE}List with 2 partition(s):\n'
        f"{NATIVE} t [0] offset STORED\n{NATIVE} t [3] offset STORED", FOUR | LIBRDKAFKA, set()),
    "kcat's group": ("% Group g rebalanced (memberid rdkafka-a): assigned: t [0], t [3]", FOUR | LIBRDKAFKA, set()),
    "log beside a file": (fenced(STRIMZI, ADDED + "t-8"), {"topics/t/partitions": 9} | FOUR_BROKERS, set()),
}


def rows(row):
    return "\n".join(row.format(id="app@box (example.org/go/client)", n=n) for n in (0, 3))


MEMBERS = "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\n"
STATIC_MEMBERS = MEMBERS.replace("HOST", "GROUP-INSTANCE-ID HOST")
TABLES = {
    "ids with spaces": (f"GROUP {OFFSETS}" + rows("g t {n} 1 1 0 {id}-a{n} /h {id}"), TWO, set()),
    "ids without a header": (rows("g t {n} 1 1 0 {id}-a{n} /h {id}"), TWO, set()),
    "ids that touch the host": (f"GROUP {OFFSETS}" + rows("g t {n} 1 1 0 {id}-a{n}/h {id}"), TWO, set()),
    "ids of --members": (MEMBERS + rows("g {id}-a{n} /h {id} 1 t({n})"), TWO, set()),
    "ids with numbers": (MEMBERS + rows("g my app {n}-a /h my app {n} 1 t:{n}"), TWO, set()),
    "ids without instance ids": (STATIC_MEMBERS + rows("g {id}-a{n} - /h {id} 1 t:{n}"), TWO, set()),
    "members of a share group": (
        "kafka-share-groups.sh --describe --members\n" + MEMBERS + rows("g {id}-a{n} /h {id} 1 t:{n}"),
        TWO | SHARED, set()),
    "ids of static members": (STATIC_MEMBERS + rows("g i{n}-a i{n} /h {id} 1 t({n})"), TWO, set()),
}

PYTHON = f'''"""An example: {{'acks': 0}}"""
from confluent_kafka import Consumer, Producer
base = {{'bootstrap.servers': 'a:1', 'sasl.password': 'x#\\', {SECRET}'}}
conf: dict = {{
    **base,
    'group.id': 'g', 'enable.auto.commit': False,  # it's not 'fetch.min.bytes': 9
}}
conf['session.timeout.ms'] = 20_000
conf.update({{'auto.offset.reset': 'earliest'}})
reader = Consumer(conf)
writer = Producer({{**base, 'acks': 1}})
'''
GO = f"""func main() {{
    conf := &kafka.ConfigMap{{
        "group.id": "g", "sasl.password": `{SECRET}`,
        /* "fetch.min.bytes": 9, */
        "default.topic.config": kafka.ConfigMap{{"auto.offset.reset": "earliest"}},
        "enable.auto.commit": false}} // "fetch.min.bytes": 9
    _ = conf.SetKey("session.timeout.ms", 20000)
    c, err := kafka.NewConsumer(conf)
    p, err := kafka.NewProducer(&kafka.ConfigMap{{"acks": "1"}})
}}
"""
JAVASCRIPT = f"""const reader = new Kafka.KafkaConsumer({{
  'group.id': 'g', 'sasl.password': 'https://{SECRET}',
  'session.timeout.ms':
    20000,
  'enable.auto.commit': false // after each poll
}}, {{ 'auto.offset.reset': 'earliest' }});
const writer = new Kafka.Producer({{ 'metadata.broker.list': brokers }}, {{ acks: 1 }});
fetch(url, {{ retries: 3 }});
"""
TIMEOUT = {"session.timeout.ms": 20000}
FRAGMENT = '"group.id": "g",\n"session.timeout.ms": 20000\n'
ONE_CLIENT = LIBRDKAFKA | {"consumers/g/config": TIMEOUT}
TWO_CLIENTS = LIBRDKAFKA | {
    "consumers/g/config": TIMEOUT | {"auto.offset.reset": "earliest", "enable.auto.commit": False},
    "producers": {"producer": {"topic": "events", "rate": "20/s", "client": "librdkafka", "config": {"acks": 1}}}}
BASE = "base = {'session.timeout.ms': 20000}\n"
ONE_PRODUCER = {"producers": TWO_CLIENTS["producers"]}
CODE = {
    "copy": (BASE + "c = base.copy()\nc['group.id'] = 'g'\nConsumer(c)", ONE_CLIENT, set()),
    "union": (BASE + "Consumer(base | {'group.id': 'g'})", ONE_CLIENT, set()),
    "attribute": (f"self.{BASE}Consumer({{**self.base, 'group.id': 'g'}})", ONE_CLIENT, set()),
    "serializer": ("SerializingProducer({'acks': 1, 'key.serializer': s})", ONE_PRODUCER, set()),
    "change after a constructor": (
        "c = {'bootstrap.servers': 'a'}\nProducer(c)\nc['group.id'] = 'g'\nConsumer(c)",
        LIBRDKAFKA | {"producers/producer/client": "librdkafka"}, set()),
    "stream": ("a = {'metadata.broker.list': 'a'};\nb = {acks: 1};\nKafka.Producer.createWriteStream(a, b);",
               ONE_PRODUCER, set()),
    "Python": (PYTHON, TWO_CLIENTS, set()),
    "Go": (GO, TWO_CLIENTS, set()),
    "JavaScript": (JAVASCRIPT, TWO_CLIENTS, set()),
    "fragment": (FRAGMENT, ONE_CLIENT, set()),
    "code beside a file": (fenced(STRIMZI, FRAGMENT), ONE_CLIENT | FOUR_BROKERS, {11, 12, 13}),
    "code beside a table": (FRAGMENT + rows("g t {n} 1 1 0 c-{n} /h c"), ONE_CLIENT | TWO, set()),
    "code beside a log": (FRAGMENT + ADDED + "t-3", ONE_CLIENT | FOUR, set()),
    "replaced value": ('"session.timeout.ms": 9000,\n' + FRAGMENT, ONE_CLIENT, {3}),
    "unknown map": (f"{{...other,\n{FRAGMENT}}}", ONE_CLIENT, {1}),
    "other way to set": (f'c := ConfigMap{{{FRAGMENT}}}\nc.Set("fetch.min.bytes=9")', ONE_CLIENT, {4}),
    "secret as a key": (f"'{SECRET}': 1,\n{FRAGMENT}", ONE_CLIENT, {1}),
    "maps of no client": (
        f"AdminClient({{'client.id': 'a'}})\nNewTopic(config={{'retention.ms': 1}})\nc = {{{FRAGMENT}}}",
        ONE_CLIENT | {"producers/producer/client": None}, {1, 2}),
}
HELM = "helm upgrade --install events bitnami/kafka "
COMMANDS = {
    "helm --set": (
        HELM + "--version 31.0.0 \\\n  --set controller.replicaCount=5,controller.persistence.size=50Gi",
        {"kafka": 3.9, "cluster/brokers": 5, "cluster/disk": {"capacity": "50GiB"}}, set()),
    "helm of an old chart": (
        HELM + "--version=20.0.6 --set=replicaCount=4", FOUR_BROKERS | {"cluster/zookeeper": 1}, set()),
    "helm with the key of an umbrella chart": (
        HELM + "--set kafka.controller.replicaCount=5,controller.replicaCount=4", FOUR_BROKERS, set()),
    "helm with lists": (
        HELM + "-n data --set provisioning.enabled=true --set 'provisioning.topics[0].name=t' "
        rf"--set 'provisioning.topics[0].partitions=4,provisioning.topics[0].config.retention\.ms=9,sasl.x={SECRET}'",
        {"topics/t/partitions": 4, "topics/t/config": {"retention.ms": 9}}, set()),
    "helm with topics that have no name": (
        HELM + "--set provisioning.enabled=true,provisioning.topics[0].name=t,provisioning.topics[1].partitions=4 "
        "--set provisioning.topics[2]=u", {"topics": {"t": {"partitions": 1, "replication.factor": 1}}}, set()),
    "helm 2": ("helm install bitnami/kafka --name events --set controller.replicaCount=4", FOUR_BROKERS, set()),
    "helm with a variable": ("N=4\n" + HELM + '--set "controller.replicaCount=$N"', FOUR_BROKERS, set()),
}
RELEASES = {"14.9.3": 2.8, "18.0.8": 3.2, "20.0.6": 3.3, "26.8.5": 3.6, "29.3.14": 3.7, "30.1.8": 3.8}
COMMANDS |= {
    f"release of chart {chart}": (f"{HELM}--version {chart}", {"kafka": release}, set())
    for chart, release in RELEASES.items()}
NODE = "process.roles=broker,controller\nnode.id=1\n"
VARIABLES = {
    "hosts of voters": (
        NODE + "controller.quorum.voters=1@${A}:9093,2@$B:9093,3@${C}", {"cluster/controllers": 3}, set()),
    "hosts of ZooKeeper": ("broker.id=1\nzookeeper.connect=${A}:1,${B}:1,${C}:1", {"cluster/zookeeper": 3}, set()),
    "directories": (NODE + "log.dirs=${DATA}/a,${DATA}/b", {"cluster/disk": {"dirs": 2}}, set()),
    "transactional id": (
        "acks=all\ntransactional.id=tx-${POD}", {"producers/producer/transaction/every": "100ms"}, set()),
}


def binding(*properties):
    return "".join(
        f"spring.cloud.stream.{line}\n".replace("*", "bindings.pay-in-0")
        for line in ("kafka.binder.brokers=a", "*.destination=t", "*.group=g", *properties))


DEAD_LETTERS = "kafka.*.consumer.enable-dlq=true"
# The text, and on.failure in the scenario.
HANDLERS = {
    "the defaults": (binding(), BINDING),
    "a log": (BINDER, BINDING),
    "its own retries": (
        binding("*.consumer.max-attempts=5", "default.consumer.back-off-initial-interval=70"),
        BINDING | {"retries": 4, "backoff": "70ms"}),
    "a low limit of the backoff": (
        binding("*.consumer.back-off-max-interval=70"), BINDING | {"backoff": "70ms", "backoff.max": "70ms"}),
    "one attempt": (binding("*.consumer.max-attempts=1"), HANDLER),
    "batches": (binding("*.consumer.batch-mode=true"), HANDLER),
    "dead letters": (binding(DEAD_LETTERS), BINDING | {"then": "dead_letter(error.t.g)"}),
    "dead letters at once": (
        binding(DEAD_LETTERS, "kafka.*.consumer.dlq-name=u", "*.consumer.max-attempts=1"),
        {"fail": "0%", "then": "dead_letter(u)"}),
}
BINDINGS = {
    f"binding with {name}": (text, {"consumers/g/on.failure": key}, set()) for name, (text, key) in HANDLERS.items()}
CASES = LOGS | TABLES | CODE | COMMANDS | VARIABLES | BINDINGS


@pytest.mark.parametrize("name", CASES)
def test_case(name):
    text, values, warned = CASES[name]
    scenario, named = imported(text)
    assert {path: functools.reduce(dict.get, path.split("/"), scenario) for path in values} == values
    assert named == warned


@pytest.mark.parametrize("form", ["mail", "compose", "kubectl", "journal", "markdown"])
@pytest.mark.parametrize("name", ["consumer protocol", "Spring", "librdkafka", "ids with spaces"])
def test_a_common_form_gives_the_same_scenario(name, form):
    assert imported(FORMS[form](CASES[name][0]))[0] == imported(CASES[name][0])[0]


@pytest.mark.parametrize(("name", "text"), {"a.py": PYTHON, "a.go": GO, "a.js": JAVASCRIPT}.items())
def test_a_source_file_equals_the_pasted_code(tmp_path, name, text):
    (tmp_path / name).write_text(text)
    done = subprocess.run(["kafkasim", "import", tmp_path / name], capture_output=True, text=True, check=True)
    assert yaml.safe_load(done.stdout) == imported(text)[0] | {"name": "a"}


@pytest.mark.parametrize(
    ("text", "lingers", "warned"),
    [
        (START + PRODUCER.format("a-1", 7) + PRODUCER.format("b-1", 8), {"a": 7, "b": 8}, set()),
        (START + PRODUCER.format("a-1", 7) + START + PRODUCER.format("b-1", 8), {"b": 8}, {6}),
        (PRODUCER.format("a-1", 7) + START + PRODUCER.format("a-1", 8), {"a": 8}, {5}),
        (START + PRODUCER.format("a-1", 7) + START, {"a": 7}, set()),
        (START + PRODUCER.format("a-1", 7) + OTHER_START + PRODUCER.format("b-1", 8), {"a": 7, "b": 8}, set()),
    ],
)
def test_an_application_has_the_producers_of_its_last_start(text, lingers, warned):
    scenario, named = imported(text)
    assert {name: producer["config"]["linger.ms"] for name, producer in scenario["producers"].items()} == lingers
    assert named == warned


@pytest.mark.parametrize(("value", "is_reported"), [("true", False), ("false", True)])
def test_a_removed_setting_is_reported_unless_it_has_its_default(value, is_reported):
    done = run_import(f"INFO ConsumerConfig values:\n\tgroup.id = g\n\tinternal.leave.group.on.close = {value}\n")
    assert ("internal.leave.group.on.close" in done.stderr) == is_reported


@pytest.mark.parametrize(
    ("service", "image", "is_connect"),
    [
        ("connect", "confluentinc/cp-kafka-connect:7.6.0", True),
        ("worker", "confluentinc/cp-kafka-connect-base", True),
        ("kafka-connect", "shop-kafka-connect", True),
        ("db", "kafka-connect-shop-db:2", False),
        ("db", "registry.example:5000/kafka-connect_db", False),
    ],
)
def test_the_project_in_an_image_name_does_not_identify_a_service(service, image, is_connect):
    done = run_import(f"services:\n  kafka: {{image: apache/kafka}}\n  {service}: {{image: '{image}'}}\n")
    assert f"service {service}" in done.stderr
    assert ("Kafka Connect" in done.stderr) == is_connect


@pytest.mark.parametrize("project", ["kafka-ui-shop", "kafka-connect-shop", "zookeeper-shop"])
def test_a_broker_is_found_in_a_project_of_any_name(project):
    variables = "{KAFKA_LISTENERS: 'PLAINTEXT://:9092', KAFKA_NUM_PARTITIONS: 7}"
    scenario, _ = imported(f"services:\n  node:\n    image: {project}-node\n    environment: {variables}\n")
    assert scenario["cluster"]["config"]["num.partitions"] == 7


@pytest.mark.parametrize("name", ["up.sh", "install-kafka.sh"])
def test_a_script_that_installs_the_chart_is_no_client(tmp_path, name):
    (tmp_path / name).write_text(f"{HELM}\nkubectl apply -f - <<END\napiVersion: v1\nEND\n")
    done = subprocess.run(["kafkasim", "import", name], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert f"  {name}:" not in done.stderr
    assert f"manifests in {name}" in done.stderr


def test_the_manifests_in_a_script_are_reported(tmp_path):
    script = tmp_path / "up.sh"
    script.write_text(f"kubectl apply -f - <<END\n{STRIMZI}END\nkafka-topics.sh --create --topic t\n")
    done = subprocess.run(["kafkasim", "import", script], capture_output=True, text=True, check=True)
    assert "manifests in up.sh" in done.stderr


def test_other_quoted_settings_are_refused_with_the_form_to_use():
    done = run_import('"min.insync.replicas": 2')
    assert (done.returncode, "name=value" in done.stderr) == (2, True)


@pytest.mark.parametrize(
    "value", [SECRET, "9 * 1000", "9\n* 1000", "9 // 3", "9 if a else 8", f"getenv('{SECRET}', 9)", "f'{a}'", "`${a}`"])
def test_a_value_that_is_no_literal_is_reported(value):
    text = f"{{'fetch.min.bytes': {value}\n, {FRAGMENT}}}"
    assert imported(text)[0]["consumers"]["g"]["config"] == TIMEOUT
    assert "fetch.min.bytes" in run_import(text).stderr


def test_a_profile_changes_the_retries_of_a_binding(tmp_path):
    files = {
        "application.properties": binding(),
        "application-patient.properties": binding("*.consumer.max-attempts=5"),
        "application-careful.properties": binding(DEAD_LETTERS),
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    done = subprocess.run(["kafkasim", "import", *files], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "variants" not in yaml.safe_load(done.stdout)
    assert re.findall(r"retries: (\d+)", done.stdout) == ["2"]
    assert set(re.findall(r"profile (careful|patient)", done.stderr)) == {"careful", "patient"}
