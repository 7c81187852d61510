"""kcat, kafka-python and plain sockets against `kafkasim serve`."""

import json
import os
import pty
import re
import shlex
import subprocess
import sys

import pytest
from served import EXAMPLES, LEADER_CRASH, ROOT, Served, kafkasim, need_kcat

PYTHON = shlex.quote(sys.executable) + " -B"
FAILOVER = (EXAMPLES / "failover.yaml").read_text()
PLAIN = "name: plain\ncluster: { config: { default.replication.factor: 3, group.initial.rebalance.delay.ms: 0 } }\n"
KCAT_GROUP = "kcat -b $B -q -G billing -X auto.offset.reset=earliest -e"

KAFKA_PYTHON = """
import kafka, os, time
servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
producer = kafka.KafkaProducer(bootstrap_servers=servers, acks="all", retries=1000)
for number in range(1, 201):
    producer.send("orders", b"%d" % number)
    time.sleep(0.002)
producer.flush()
consumer = kafka.KafkaConsumer("orders", bootstrap_servers=servers, group_id="billing", auto_offset_reset="earliest")
seen = set()
while len(seen) < 200:
    seen.add(int(next(consumer).value))
consumer.close()
print(*seen)
"""

# Prints the number of bytes that each connection receives before it is closed.
BAD_BYTES = r"""
import os, socket
host, port = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")[0].split(":")
for sent in (b"GET / HTTP/1.1\r\n\r\n", b"\x16\x03\x01\x02\x00", b"\xff\xff\xff\xff", b"\0\0\0\1\0",
             b"\0\0\0\x0a\x03\xe7\0\0\0\0\0\1\0\0", b"\0\0\0\x0e\0\x03\0\x01\0\0\0\1\0\0\x7f\xff\xff\xff"):
    with socket.create_connection((host, int(port))) as connection:
        connection.sendall(sent)
        print(len(connection.recv(100)))
"""

# Sends ApiVersions in version 99, and prints the error code, the number of listed requests and the first one.
NEWER_CLIENT = r"""
import os, socket, struct
host, port = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")[0].split(":")
with socket.create_connection((host, int(port))) as connection:
    connection.sendall(struct.pack(">ihhihb", 11, 18, 99, 1, -1, 0))
    print(*struct.unpack(">8xhihhh", connection.makefile("rb").read(20)))
"""


def test_kcat_survives_a_leader_crash(tmp_path):
    produce = "seq 200 | kcat -b $B -P -t orders -X enable.idempotence=true -X batch.num.messages=5 -X linger.ms=0"
    # The crashed broker can refuse the connection before librdkafka has added the other bootstrap servers. The client
    # then reports that all brokers are down, and kcat exits unless it has -E.
    run = Served(tmp_path, LEADER_CRASH, f"{produce} -p 0; {KCAT_GROUP} -E orders > read")
    run.check_survived(200, tmp_path / "read")
    assert run.records()["duplicated"] == run.records()["reordered"] == 0


def test_kafka_python_survives_a_leader_crash(tmp_path):
    (tmp_path / "client.py").write_text(KAFKA_PYTHON)
    run = Served(tmp_path, LEADER_CRASH, f"{PYTHON} client.py > read")
    run.check_survived(200, tmp_path / "read", idempotent=False)


@pytest.mark.parametrize("codec", ["none", "gzip", "snappy", "lz4", "zstd"])
def test_a_new_topic_returns_the_bytes_that_were_sent(tmp_path, codec):
    lines = "".join(f"key{number}:{'value ' * 30}{number}\n" for number in range(50))
    (tmp_path / "sent").write_text(lines)
    command = f"kcat -b $B -P -t new -K: -z {codec} -l sent; kcat -b $B -C -t new -K: -e -q > read"
    assert Served(tmp_path, PLAIN, command).records()["in_log"] == 50
    assert (tmp_path / "read").read_text() == lines


@pytest.mark.parametrize(("acks", "status"), [("1", 1), ("all", 0)])
def test_the_count_of_lost_records_is_that_of_the_application(tmp_path, acks, status):
    read = "kcat -b $KAFKA_BOOTSTRAP_SERVERS_MAILER -C -t orders -e -q > read"
    run = Served(tmp_path, FAILOVER, f"{PYTHON} {shlex.quote(str(EXAMPLES))}/shop.py {acks}; {read}", status=status)
    assert int(re.search(r"(\d+) orders are acknowledged", run.stdout)[1]) == run.records("shop")["acked"] == 400
    missing = 400 - len(set((tmp_path / "read").read_text().splitlines()))
    assert run.records("shop")["lost"] == missing
    assert (missing > 0) == (acks == "1")


def test_the_lag_of_a_real_group_is_scraped_and_raises_the_alert(tmp_path):
    alerts = "monitoring: { every: 1s, alerts: { TooLargeConsumerGroupLag: { for: 0s } } }\n"
    group = "kcat -b $B -q -G billing -X auto.offset.reset=earliest -c 1 orders"
    write = "kcat -b $B -P -t orders"
    run = Served(tmp_path, f"{PLAIN}topics: {{ orders: {{}} }}\n{alerts}expect: [alerts_fired() >= 1]\n",
                 f"seq 1 | {write}; {group}; seq 2999 | {write}; sleep 2.5")
    scraped = re.findall(r'kafka_consumergroup_lag.*"billing".*\} (\d+)', (run.out / "metrics.om").read_text())
    assert scraped[-1] == "2999"


def test_the_witness_file_shows_a_commit_before_the_work(tmp_path):
    consume = f"{KCAT_GROUP} -f '%t-%p@%o\\n' orders > read; head -7 read >> $KAFKASIM_WITNESS"
    run = Served(tmp_path, PLAIN, f"seq 10 | kcat -b $B -P -t orders; {consume}", "--witness", tmp_path / "witness")
    assert (run.group()["processed"], run.group()["unprocessed"]) == (7, 3)
    assert "3 records" in kafkasim("why", run.out).stdout


def test_commands_work_on_the_journal_and_show_no_value(tmp_path):
    produce = "echo secret-key:secret-value | kcat -b $B -P -t orders -K: -X acks=1"
    run = Served(tmp_path, PLAIN, f"{produce}; kafkasim tell 'crash: leader of orders-0, for: 1s'")
    assert json.loads(kafkasim("run", run.out, "--json").stdout)["fingerprint"] == run.result["fingerprint"]
    for words in (["why"], ["state", "--at", "1s"], ["plot"], ["report"]):
        assert "secret" not in kafkasim(words[0], run.out, *words[1:]).stdout
    files = [file for file in run.out.rglob("*") if file.is_file()]
    assert [file.name for file in files if b"secret" in file.read_bytes()] == ["journal"]
    for words in (["run", "--seed", "2"], ["run", "--set", "duration=1s"], ["explore"], ["shrink"]):
        kafkasim(words[0], run.out, *words[1:], status=2)

    journal = run.out / "journal"
    journal.write_bytes(journal.read_bytes()[:-3])
    assert json.loads(kafkasim("run", run.out, "--json").stdout)["records"] == run.result["records"]


def test_a_command_that_cannot_start_leaves_the_earlier_recording(tmp_path):
    run = Served(tmp_path, PLAIN, "kafkasim tell 'crash: broker 2, for: 1s'")
    before = {file: file.read_bytes() for file in run.out.rglob("*") if file.is_file()}
    for program in ("no-such-program", tmp_path / "scenario.yaml", tmp_path):
        kafkasim("serve", tmp_path / "scenario.yaml", "--out", run.out, "--", program, status=2)
    kafkasim("serve", tmp_path / "scenario.yaml", "--out", run.out, "--", "sh", "no-such-script", status=1)
    assert {file: file.read_bytes() for file in run.out.rglob("*") if file.is_file()} == before


def test_a_replaced_recording_stays(tmp_path):
    run = Served(tmp_path, PLAIN, "kafkasim tell 'crash: broker 2, for: 1s'")
    (tmp_path / "scenario.yaml").write_text(PLAIN + "\nseed: 2\n")
    kafkasim("serve", tmp_path / "scenario.yaml", "--out", run.out, "--", "kafkasim", "tell", "note: again")
    (tmp_path / "plain.yaml").write_text("name: plain\nduration: 1s\ntopics: { t: {} }\n")
    kafkasim("run", tmp_path / "plain.yaml", "--out", run.out)
    replays = [json.loads(kafkasim("run", run.out / f"earlier-{i}", "--json").stdout) for i in (1, 2)]
    assert [replay["seed"] for replay in replays] == [1, 2]
    assert replays[0]["fingerprint"] == run.result["fingerprint"]
    assert not (run.out / "journal").exists()


def test_bad_bytes_close_only_their_connection(tmp_path):
    (tmp_path / "bad.py").write_text(BAD_BYTES)
    run = Served(tmp_path, PLAIN, f"{PYTHON} bad.py > received; echo a | kcat -b $B -P -t orders")
    assert (tmp_path / "received").read_text().split() == ["0"] * 6
    assert run.result["applications"]["app"]["rejected_connections"] == run.stderr.count(" is closed: ") == 6
    assert run.records()["acked"] == 1


def test_an_unknown_version_of_api_versions_gets_only_the_known_ones(tmp_path):
    (tmp_path / "newer.py").write_text(NEWER_CLIENT)
    Served(tmp_path, PLAIN, f"{PYTHON} newer.py > received")
    assert (tmp_path / "received").read_text().split() == ["35", "1", "18", "0", "4"]


@pytest.mark.parametrize(
    ("addition", "command", "status"),
    [
        ("", "true", 0),
        ("", "exit 7", 1),
        ("", "kafkasim tell 'crash: broker 1, for: 10ms'; sleep 4", 0),
        ("", "kill -INT $PPID; exec sleep 60", 130),
        ("timeline: [{ when: acked(app) > 0, crash: broker 1 }]", "true", 1),
        ("", "kafkasim tell 'crash: broker 9' || test $? = 2", 0),
        ("", "kafkasim tell 'crash: app' || test $? = 2", 0),
    ],
)
def test_exit_status(tmp_path, addition, command, status):
    Served(tmp_path, PLAIN + addition, command, status=status)


def test_tell_acts_on_a_topic_that_a_client_has_created(tmp_path):
    entries = [
        "add_partitions: new, to: 3",
        "alter_config: new, set: { retention.ms: 600000 }",
        "delete_records: new-0, before: 4",
        "elect: new-2",
        "reassign: new-1, to: [1, 2]",
    ]
    tell = "; ".join(f"kafkasim tell '{entry}'" for entry in entries)
    read = "kcat -b $B -C -t new -e -q > read; kcat -b $B -L -J -t new > metadata"
    run = Served(tmp_path, PLAIN, f"seq 6 | kcat -b $B -P -t new; {tell}; {read}")
    assert (tmp_path / "read").read_text().split() == ["5", "6"]
    partitions = json.loads((tmp_path / "metadata").read_text())["topics"][0]["partitions"]
    assert [len(partition["replicas"]) for partition in partitions] == [3, 2, 3]
    assert run.records()["lost"] == 0


def test_the_prompt_reads_entries_from_a_terminal():
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"crash: broker 9\ncrash: broker 2\nend\n")
    words = ["kafkasim", "serve", "--port", "0"]
    done = subprocess.run(words, stdin=terminal, capture_output=True, text=True, timeout=60)
    for end in (keyboard, terminal):
        os.close(end)
    assert done.returncode == 0
    assert "9" in done.stderr
    assert "crash: broker 2" in done.stdout


def test_the_one_line_verdict_names_a_loss_that_no_expectation_asks_for(tmp_path):
    scenario = FAILOVER.replace("expect: [lost(shop) == 0]", "")
    run = Served(tmp_path, scenario, f"{PYTHON} {shlex.quote(str(EXAMPLES))}/shop.py 1", "--quiet")
    assert f"lost {run.records('shop')['lost']}" in run.stdout
    assert run.records("shop")["lost"] > 0


def test_a_client_with_sasl_gets_a_warning(tmp_path):
    sasl = "-X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN -X sasl.username=u -X sasl.password=p"
    assert "--security SASL_PLAINTEXT" in Served(tmp_path, PLAIN, f"kcat -b $B -L -m 1 {sasl} || true").stderr


def peak_memory(folder, lines, batch):
    """Of the served run and its replay, while kcat writes lines of 1 kB."""
    need_kcat()
    scenario = folder / "short.yaml"
    scenario.write_text("""name: short retention
cluster: { config: { log.retention.check.interval.ms: 100, log.initial.task.delay.ms: 0 } }
topics: { t: { config: { retention.bytes: 1000000, segment.bytes: 1048576 } } }""")
    with subprocess.Popen(["kafkasim", "serve", scenario, "--json"], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, text=True) as process:
        servers = process.stderr.readline().split()[-1]
        write = f"kcat -b {servers} -P -t t -X enable.idempotence=true -X batch.num.messages={batch}"
        subprocess.run(["sh", "-c", f"seq -f %01000g {lines} | {write}"], check=True)
        process.terminate()
        records = json.loads(process.stdout.read())["records"]["app"]
        assert (records["acked"], records["lost"]) == (lines, 0)
        return os.wait4(process.pid, 0)[2].ru_maxrss


@pytest.mark.parametrize(("lines", "batch"), [(10_000, 500), (6_000, 1)])
def test_ten_times_the_data_takes_at_most_twice_the_memory(tmp_path, lines, batch):
    assert peak_memory(tmp_path, 10 * lines, batch) <= 2 * peak_memory(tmp_path, lines, batch)


# It runs in a network namespace of its own, and makes a second one for the client.
TWO_MACHINES = """
ip link set lo up
unshare --net sleep 60 & client=$!
trap 'kill $client' EXIT
until test "$(readlink /proc/$client/ns/net)" != "$(readlink /proc/$$/ns/net)"; do sleep 0.01; done
ip link add near type veth peer name far netns $client
ip address add 192.0.2.1/24 dev near; ip link set near up
export THERE="nsenter --target $client --net"
$THERE sh -c 'ip address add 192.0.2.2/24 dev far; ip link set far up; ip link set lo up'
kafkasim serve --port 9092 -- sh -c '! $THERE kcat -b 192.0.2.1:9092 -L -m 1'
kafkasim serve --port 9092 --listen 0.0.0.0 --advertise 192.0.2.1 --out result 2> warning -- sh -ec '
  echo hello | $THERE kcat -b $KAFKA_BOOTSTRAP_SERVERS -P -t news
  $THERE kcat -b $KAFKA_BOOTSTRAP_SERVERS -C -t news -e -q > read
  ss --listening --tcp --numeric --no-header > ports'
"""


def test_an_application_on_another_machine_connects_only_with_listen(tmp_path):
    need_kcat()
    unshare = ["unshare", "--net", *([] if os.geteuid() == 0 else ["--map-root-user"])]
    probe = f"{' '.join(unshare)} ip link add name near type veth"
    if subprocess.run(["sh", "-c", probe], capture_output=True).returncode != 0:
        pytest.skip("this user cannot make network namespaces")
    environment = {**os.environ, "XDG_RUNTIME_DIR": "/tmp" if os.geteuid() == 0 else str(tmp_path)}
    subprocess.run([*unshare, "sh", "-ec", TWO_MACHINES], cwd=tmp_path, env=environment, check=True, timeout=60)
    assert (tmp_path / "read").read_text() == "hello\n"
    assert "can reach 0.0.0.0" in (tmp_path / "warning").read_text()
    assert len((tmp_path / "ports").read_text().splitlines()) == 3  # `tell` has no port
    assert kafkasim("run", tmp_path / "result").stderr == ""


def test_brokers_advertise_the_ports_of_a_mapping():
    show = ["--quiet", "--", "printenv", "KAFKA_BOOTSTRAP_SERVERS"]
    done = kafkasim("serve", "--port", 0, "--advertise", "[::1]:100", *show)
    assert done.stdout.splitlines()[0] == "[::1]:100,[::1]:101,[::1]:102"
    for options in (["--listen", "0.0.0.0"], ["--listen", "x"], ["--advertise", "a b"], ["--advertise", "a:65535"]):
        kafkasim("serve", "--port", 0, *options, "--", "true", status=2)


# The files in these folders must never be regenerated.
def test_a_released_journal_replays():
    # The simulated groups of these journals commit 1 µs later than in their releases, so their replays warn.
    differing = ("7-slow-consumer", "11-stops", 12)

    def replay(version, status):
        done = kafkasim("run", ROOT / f"tests/released/journal-{version}", "--json", status=status)
        warnings = [line for line in done.stderr.splitlines() if "was written by kafkasim " not in line]
        assert ["the replay differs" in line for line in warnings] == [True] * (version in differing)
        return json.loads(done.stdout)

    records = replay(1, status=1)["records"]["shop"]
    assert (records["acked"], records["lost"]) == (400, 148)
    assert replay(2, status=1)["real_groups"]["mail"]["unprocessed"] == 20
    assert replay(3, status=0)["records"]["app"]["in_log"] == 40
    assert replay(4, status=0)["records"]["app"]["in_log"] == 40
    assert replay(5, status=0)["records"]["app"]["in_log"] == 40
    for version in ("6-permissions", 7):  # the requests of test_permissions.py
        replay(version, status=0)
    for version in ("5-leader-changes", 6):
        assert replay(version, status=0)["records"]["app"]["in_log"] == 40
    # Up to version 7, a `slow` or a `freeze` within a poll does not delay the end of that poll.
    assert replay("7-slow-consumer", status=0)["shown_values"]["end_to_end(billing, p50)"]["value"] == 0.540540927
    # Up to version 8, the first offsets of a warm group are not on disk at time 0.
    assert replay("8-warm-power-loss", status=0)["delivery"]["billing"]["skipped"] == 138
    # Up to version 9, a crash, a power loss, a slow link, a connection attempt and an expiry follow other rules.
    assert replay("9-faults", status=0)["fingerprint"].startswith("308f0e47")
    # Up to version 10, `remove_members` is sent once. Its coordinator is down here, so the group stays blocked.
    removal = replay("10-removal", status=0)
    assert removal["fingerprint"].startswith("cc6d68d6")
    assert removal["real_groups"]["g"]["pause_s"] > 50
    # Up to version 11, overlapping stops, a slow disk, sarama and KafkaJS follow other rules.
    stops = replay("11-stops", status=0)
    assert (stops["records"]["total"]["in_log"], stops["delivery"]["slow"]["processed"]) == (1705, 239)
    assert stops["fingerprint"].endswith("c3cf4f3f18cae42f")
    # The journal of version 12 has a throttled move of large batches, and a backlog with the consumer protocol.
    backlog = replay(12, status=0)
    assert (backlog["records"]["app"]["in_log"], backlog["delivery"]["each"]["processed"]) == (20, 900)
    assert backlog["fingerprint"].endswith("e371f330bb69dc76")
    # The journal of version 13 has a freeze and a crash of the leader under a real producer.
    assert replay(13, status=0)["fingerprint"].endswith("0de0d072c49ea171")
