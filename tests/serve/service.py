"""Services for test_services.py. Usage: service.py NAME"""

import contextlib
import http.server
import itertools
import json
import os
import pathlib
import signal
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
ROWS = pathlib.Path(os.environ["KAFKASIM_TMP"]) / "rows"
stop = []


def batches(settings=None, commits=True, paused_for=0, most=20):
    """Commits each batch after the caller has handled it."""
    group = {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer = Consumer(SERVERS | group | {"heartbeat.interval.ms": 200} | (settings or {}))
    paused = []

    def assigned(_, partitions):
        consumer.assign(partitions)
        if paused_for:
            paused.extend(partitions[1:])
            consumer.pause(paused)

    consumer.subscribe(["orders"], on_assign=assigned)
    resume_at = time.time() + paused_for
    while not stop:
        if paused and time.time() > resume_at:
            consumer.resume(paused)
            paused.clear()
        if records := [record for record in consumer.consume(most, 0.05) if not record.error()]:
            yield records
            try:
                if commits:
                    consumer.commit(asynchronous=False)
            except KafkaException:
                pass
    consumer.close()


def add_row(record, pause=0):
    time.sleep(pause)
    with ROWS.open("ab") as rows:
        rows.write((record.key() or b"") + b"|" + record.value() + b"\n")


def sink(**options):
    for records in batches(**options):
        for record in records:
            add_row(record)


def one_by_one():
    sink(paused_for=6)


def pool():
    """Auto commit covers the records that still wait for a thread."""
    with ThreadPoolExecutor(4) as threads:
        for records in batches({"enable.auto.commit": True, "auto.commit.interval.ms": 2000}, commits=False):
            for record in records:
                threads.submit(add_row, record, 0.02)


def slow_exit():
    sink()
    time.sleep(1.5)
    ROWS.with_name("closed").touch()


def relay(on_error=lambda: sys.exit(1), idempotence=True):
    producer, errors = Producer(SERVERS | {"enable.idempotence": idempotence}), []
    for records in batches():
        for record in records:
            producer.produce("invoices", record.value(), on_delivery=lambda error, _: error and errors.append(error))
        producer.flush()
        if errors:
            on_error()


def forgetful_relay():
    """It never commits, so each start repeats all its output."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    for records in batches(commits=False):
        for record in records:
            producer.produce("invoices", record.value())
        producer.flush()


def pausing_relay():
    """It has no group, and pauses before it sends rejected records again. Its client fetches the rest meanwhile."""
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    producer = Producer(SERVERS | {"enable.idempotence": True})
    failed = []

    def send(values):
        for value in values:
            producer.produce("invoices", value, on_delivery=lambda error, _, own=value: error and failed.append(own))
        producer.flush()

    consumer = Consumer(SERVERS | {"group.id": "unused", "enable.auto.commit": False})
    partitions = consumer.list_topics("orders").topics["orders"].partitions
    consumer.assign([TopicPartition("orders", number, 0) for number in partitions])
    while True:
        send([record.value() for record in consumer.consume(20, 0.05) if not record.error()])
        while failed:
            time.sleep(5)
            again, failed[:] = list(failed), []
            send(again)


def bulk_loader():
    """It loads 23 records at once. When its partitions are revoked, it loads or `discards` the rest, and commits."""
    group = {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer, held = Consumer(SERVERS | group), []

    def load(*revoked):
        for record in [] if revoked and "discards" in sys.argv else held:
            witness(record)
        held.clear()
        with contextlib.suppress(KafkaException):
            consumer.commit(asynchronous=False)

    consumer.subscribe(["orders"], on_revoke=load)
    while not stop:
        record = consumer.poll(1)
        if record:
            held.append(record)
        if len(held) == 23 or (held and not record):
            load()
    consumer.close()


def retrying_relay():
    relay(idempotence=False)


def stuck_relay():
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    relay(on_error=lambda: time.sleep(1000))


def buffering_relay():
    """It commits a batch, and writes it only with the next one."""
    producer, held, count = Producer(SERVERS | {"enable.idempotence": True}), [], 0
    for records in batches():
        count += len(records)
        due, held = (held + records, []) if count >= 200 else (held, records)
        for record in due:
            producer.produce("invoices", record.value())
        producer.flush()
    for record in held:
        producer.produce("invoices", record.value())
    producer.flush()


def early_commit_relay():
    """It checks each send and exits at an error, but it has already committed the input."""
    producer, errors = Producer(SERVERS | {"enable.idempotence": True}), []
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop and not errors:
        if records := consumer.consume(20, 0.05):
            consumer.commit(asynchronous=False)
        for record in records:
            producer.produce("invoices", record.value(), on_delivery=lambda error, _: error and errors.append(error))
        producer.flush()
    consumer.close()
    sys.exit(1 if errors else 0)


def seeking_sink():
    """It commits after the work, but it resumes at the end of each partition that has a committed offset."""

    def assigned(consumer, partitions):
        starts = consumer.committed(partitions)
        for start in starts:
            if start.offset > 0:
                # The process before this one may have fetched all older records, so wait for a new record to skip.
                old_end = consumer.get_watermark_offsets(start)[1]
                while consumer.get_watermark_offsets(start)[1] == old_end and not stop:
                    time.sleep(0.05)
                start.offset = consumer.get_watermark_offsets(start)[1]
        consumer.assign(starts)

    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"], on_assign=assigned)
    with open(os.environ["KAFKASIM_WITNESS"], "a", buffering=1) as witness:
        while not stop:
            if record := consumer.poll(0.05):
                witness.write(f"orders-{record.partition()}@{record.offset()}\n")
                consumer.commit(record, asynchronous=False)
    consumer.close()


def merging_relay():
    """It writes only the latest value of each key in a batch."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    for records in batches(most=500):
        for key, value in {record.key(): record.value() for record in records}.items():
            producer.produce("invoices", value, key)
        producer.flush()


def one_session():
    """It notices late that it was removed from its group, and then it stops reading."""
    group = {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer, lost = Consumer(SERVERS | group), []
    consumer.subscribe(["orders"], on_lost=lambda *_: lost.append(True))
    while not stop and not lost:
        if consumer.consume(20, 0.05) and not lost:
            consumer.commit()
    consumer.close()
    while not stop:
        time.sleep(0.05)


def no_rewind():
    """After an abort, it continues with the next records. A new process does not fence the old one."""
    producer = Producer(SERVERS | {"transactional.id": f"relay-{os.getpid()}"})
    producer.init_transactions()
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        if not (records := consumer.consume(10, 0.05)):
            continue
        producer.begin_transaction()
        try:
            for record in records:
                producer.produce("invoices", record.value())
            ends = {record.partition(): record.offset() + 1 for record in records}
            offsets = [TopicPartition("orders", *end) for end in ends.items()]
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
            producer.commit_transaction()
        except KafkaException:
            producer.abort_transaction()


def witness(record):
    with open(os.environ["KAFKASIM_WITNESS"], "a") as lines:
        lines.write(f"orders-{record.partition()}@{record.offset()}\n")


def stops_in_batch():
    """At SIGTERM, it leaves a batch unfinished, and commits all of it.

    After a signal between two batches, it polls one more. The bug therefore occurs whenever the signal arrives.
    """
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    stopping = False
    while not stopping:
        records = [record for record in consumer.consume(50, 0.05) if not record.error()]
        stopping = bool(stop)
        for record in records:
            time.sleep(0 if stopping else 0.01)
            if not (stopping := bool(stop)):
                witness(record)
        if records:
            with contextlib.suppress(KafkaException):
                consumer.commit(asynchronous=False)
    consumer.close()


def drops_batch():
    """It commits after each record. If a commit fails, it goes on with the next batch."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        try:
            for record in consumer.consume(100, 0.05):
                time.sleep(0.01)
                witness(record)
                consumer.commit(record, asynchronous=False)
        except KafkaException:
            pass
    consumer.close()


def commits_each():
    """It commits after each record. If a commit fails, it exits, and its next start continues from the last commit."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        for record in consumer.consume(100, 0.05):
            time.sleep(0.01)
            witness(record)
            consumer.commit(record, asynchronous=False)
    consumer.close()


def stalls_once():
    """After its first restart, it does not fetch. The next argument is a folder that survives all runs."""
    mark = pathlib.Path(sys.argv[2]) / "stalled"
    if ROWS.exists() and not mark.exists():
        mark.touch()
        consumer = Consumer(SERVERS | {"group.id": "g", "enable.auto.commit": False})
        consumer.subscribe(["orders"], on_assign=lambda _, given: (consumer.assign(given), consumer.pause(given)))
        while not stop:
            consumer.poll(0.05)
    sink()


def low_commit():
    """It commits the offset of the last record, and not the next one."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        if record := consumer.poll(0.05):
            witness(record)
            consumer.commit(offsets=[TopicPartition("orders", record.partition(), record.offset())], asynchronous=False)
    consumer.close()


def overtaking_pool():
    """Each thread commits its own record."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])

    def handle(record):
        time.sleep(0.2 if record.offset() % 7 == 0 else 0.005)
        witness(record)
        consumer.commit(record, asynchronous=False)

    with ThreadPoolExecutor(8) as threads:
        while not stop:
            if record := consumer.poll(0.05):
                threads.submit(handle, record)
    consumer.close()


def own_offsets():
    """It has no group and no commits. It saves its offsets after each batch, apart from the rows."""
    saved = ROWS.with_name("offsets")
    offsets = json.loads(saved.read_text()) if saved.exists() else [0, 0, 0]
    consumer = Consumer(SERVERS | {"group.id": "unused", "enable.auto.commit": False})
    consumer.assign([TopicPartition("orders", *start) for start in enumerate(offsets)])
    while not stop:
        for record in consumer.consume(100, 0.05):
            if not record.error():
                add_row(record, 0.005)
                offsets[record.partition()] = record.offset() + 1
        saved.with_suffix(".new").write_text(json.dumps(offsets))
        saved.with_suffix(".new").replace(saved)


def dead_letters(checks_them=True):
    """Each 25th order goes to another topic."""
    producer, errors = Producer(SERVERS | {"enable.idempotence": True}), []
    for records in batches():
        for record in records:
            is_dead = json.loads(record.value())["id"] % 25 == 0
            report = (lambda error, _: error and errors.append(error)) if checks_them or not is_dead else None
            producer.produce("dead" if is_dead else "invoices", record.value(), on_delivery=report)
        producer.flush()
        if errors:
            sys.exit(1)


def unchecked_dead_letters():
    dead_letters(checks_them=False)


def stamping_filter():
    """It commits first, drops each seventh order, and adds the time to the others."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        if orders := [json.loads(record.value()) for record in consumer.consume(20, 0.1) if not record.error()]:
            consumer.commit(asynchronous=False)
            time.sleep(0.05)
        for order in orders:
            if order["id"] % 7:
                producer.produce("invoices", json.dumps(order | {"at": time.time()}))
        producer.flush()
    consumer.close()


def logging_relay():
    """It logs each start to another topic."""
    log = Producer(SERVERS | {"enable.idempotence": True, "client.id": "log"})
    log.produce("starts", "started")
    log.flush()
    no_rewind()


def reporting_relay():
    """It reports its health every second, and does not check these sends."""
    log = Producer(SERVERS | {"enable.idempotence": True, "client.id": "log"})

    def report():
        while not stop:
            log.produce("health", str(time.time()))
            time.sleep(1)

    threading.Thread(target=report, daemon=True).start()
    relay()


def late_relay():
    """It commits at once, and writes all its output when it stops."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    for record in [record for records in batches() for record in records]:
        producer.produce("invoices", record.value())
    producer.flush()


def summing_relay():
    """It writes one record for 25 orders, and a shorter one when it is idle or stops."""
    producer = Producer(SERVERS | {"transactional.id": "sums"})
    producer.init_transactions()
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    held, last = [], time.time()
    while not stop or held:
        if not stop and (record := consumer.poll(0.05)):
            time.sleep(0.005)
            held, last = [*held, record], time.time()
        if len(held) == 25 or (held and (stop or time.time() > last + 3)):
            producer.begin_transaction()
            producer.produce("sums", b" ".join(record.value() for record in held))
            ends = {record.partition(): record.offset() + 1 for record in held}
            offsets = [TopicPartition("orders", *end) for end in ends.items()]
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
            producer.commit_transaction()
            held = []
    consumer.close()


def counting_relay():
    """Each value has a counter of the process and the time. With the argument `header`, a header has the order."""
    producer, counter = Producer(SERVERS | {"enable.idempotence": True}), itertools.count()
    for records in batches():
        for record in records:
            time.sleep(0.005)
            headers = {"order": record.value()} if "header" in sys.argv else {}
            producer.produce("invoices", f"{next(counter)} {time.time()}", headers=headers)
        producer.flush()


def assigning_sink():
    """It commits for a group that it does not join."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.assign([TopicPartition("orders", partition) for partition in range(3)])
    while not stop:
        if records := consumer.consume(20, 0.05):
            for record in records:
                add_row(record)
            with contextlib.suppress(KafkaException):
                consumer.commit(asynchronous=False)
    consumer.close()


def late_commit():
    """It repeats an older commit now and then, as a late retry does."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        if record := consumer.poll(0.05):
            consumer.commit(record, asynchronous=False)
            if record.offset() == 8:
                consumer.commit(offsets=[TopicPartition("orders", record.partition(), 2)], asynchronous=False)
    consumer.close()


def commits_ahead():
    """It commits the position of its poll, and then each record that it has handled."""
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stop:
        if records := consumer.consume(100, 0.05):
            consumer.commit(asynchronous=False)
        for record in records:
            consumer.commit(record, asynchronous=False)
    consumer.close()


def catches_error():
    with open(os.environ["KAFKASIM_WITNESS"], "a", buffering=1) as lines:
        for records in batches():
            for record in records:
                if json.loads(record.value())["id"] != 77:
                    lines.write(f"orders-{record.partition()}@{record.offset()}\n")


def short_flush():
    """It commits after 0.2 s, also if the output is not acknowledged by then."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    for records in batches():
        for record in records:
            producer.produce("invoices", record.value())
        producer.flush(0.2)
    producer.flush()


def gives_up():
    """It ignores that a send has timed out after 2 s."""
    producer = Producer(SERVERS | {"enable.idempotence": True, "message.timeout.ms": 2000})
    for records in batches():
        for record in records:
            producer.produce("invoices", record.value())
        producer.flush()


def restores_state():
    """It is also assigned its changelog, which it reads only at its start and never commits."""
    producer = Producer(SERVERS | {"enable.idempotence": True})
    consumer = Consumer(SERVERS | {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    producer.list_topics("state", 10)
    changelog = [TopicPartition("state", number, 0) for number in range(3)]
    consumer.subscribe(["orders"], on_assign=lambda _, partitions: consumer.assign(partitions + changelog))
    while not stop:
        record = consumer.poll(0.05)
        if record and record.topic() == "state":
            consumer.pause(changelog)
        elif record:
            producer.produce("state", record.value(), record.key())
            producer.flush()
            consumer.commit(record, asynchronous=False)
    consumer.close()


def rereading_sink():
    """It begins at offset 0 after each assignment."""

    def assigned(consumer, partitions):
        consumer.assign([TopicPartition("orders", partition.partition, 0) for partition in partitions])

    consumer = Consumer(SERVERS | {"group.id": "g", "enable.auto.commit": False, "heartbeat.interval.ms": 200})
    consumer.subscribe(["orders"], on_assign=assigned)
    while not stop:
        if record := consumer.poll(0.05):
            add_row(record)
            with contextlib.suppress(KafkaException):
                consumer.commit(record, asynchronous=False)
    consumer.close()


def warms_up():
    """It waits for its first record, and drops it."""
    for number, records in enumerate(batches(most=1)):
        if number > 0:
            witness(records[0])


def hangs():
    """It blocks in the middle of its input, and ignores SIGTERM."""
    print("waiting for the database", flush=True)
    for records in batches():
        for record in records:
            time.sleep(1000 if record.offset() == 30 else 0)
            witness(record)


def gateway():
    """An HTTP service that only writes. It `waits` for each send, or `flushes` at SIGTERM, or does `neither`."""
    producer = Producer(SERVERS | {"enable.idempotence": True, "linger.ms": 5 if sys.argv[2] == "waits" else 300})

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            errors = []
            producer.produce("orders", self.path, on_delivery=lambda error, _: errors.append(error))
            if sys.argv[2] == "waits":
                producer.flush()
            self.send_response(500 if any(errors) else 200)
            self.end_headers()

    server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
    server.timeout = 0.01
    ROWS.with_name("new-port").write_text(str(server.server_port))
    ROWS.with_name("new-port").replace(ROWS.with_name("port"))
    while not stop:
        server.handle_request()
    if sys.argv[2] == "flushes":
        producer.flush()
    os._exit(0)


def caller():
    """Sends 30 requests to the gateway, and fails at the first error."""
    while not ROWS.with_name("port").exists():
        time.sleep(0.05)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for number in range(30):
        time.sleep(0.02)
        opener.open(f"http://127.0.0.1:{ROWS.with_name('port').read_text()}/{number}", b"").close()
    os._exit(0)  # on a busy machine, a normal exit takes longer than the gateway's linger.ms


def audit():
    """A check that reads the output in its own group, and commits nothing."""
    consumer = Consumer(SERVERS | {"group.id": "audit", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["invoices"])
    consumer.poll()
    consumer.close()


signal.signal(signal.SIGTERM, lambda *_: stop.append(True))
globals()[sys.argv[1]]()
