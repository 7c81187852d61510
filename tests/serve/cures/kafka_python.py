"""The bugs of docs/examples/bugs/bugs.py with kafka-python 3. Usage: kafka_python.py NAME faulty|correct"""

import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata
from kafka.errors import KafkaError

SERVERS = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","), "reconnect_backoff_max_ms": 500}
SAFE = {"acks": "all", "enable_idempotence": True}


def send(producer, count, prefix=""):
    futures = []
    for number in range(count):
        futures.append(producer.send("orders", f"{prefix}order {number}".encode()))
        time.sleep(0.005)
    return futures


def write(settings, count=60, check=True):
    producer = KafkaProducer(**SERVERS, **settings)
    futures = send(producer, count)
    producer.flush()  # does not raise the error of a record
    if check:
        for future in futures:
            future.get()
    producer.close()


def subscribe(**settings):
    usual = {"group_id": "mail", "auto_offset_reset": "earliest", "enable_auto_commit": False}
    return KafkaConsumer("orders", heartbeat_interval_ms=300, **SERVERS, **usual | settings)


def poll(consumer):
    return [record for records in consumer.poll(200).values() for record in records]


def commit(consumer):
    try:
        consumer.commit()
    except KafkaError:  # after a rebalance, the records are delivered again
        return False
    return True


def process(record):
    with open(os.environ["KAFKASIM_WITNESS"], "a") as witness:
        witness.write(f"{record.topic}-{record.partition}@{record.offset}\n")


def weak_acks(correct):
    write(SAFE if correct else {"acks": 1, "retries": 0, "enable_idempotence": False})


def no_idempotence(correct):
    write({"acks": "all", "enable_idempotence": correct})


def ignored_errors(correct):
    write(SAFE, check=correct)


def no_flush(correct):
    producer = KafkaProducer(**SERVERS, **SAFE)
    futures = send(producer, 200)
    if correct:
        producer.flush()
    if any(future.failed() for future in futures):
        sys.exit("some orders are not stored")


def early_commit(correct):
    """A worker: it runs until it is stopped."""
    consumer, pool = subscribe(max_poll_records=20), ThreadPoolExecutor(4)
    while True:
        if records := poll(consumer):
            if not correct:
                commit(consumer)
            list(pool.map(process, records))
            if correct:
                commit(consumer)


def slow_handler(correct):
    write(SAFE, 10)
    consumer = subscribe(max_poll_interval_ms=2000, session_timeout_ms=2000, max_poll_records=1 if correct else 10)
    handled, committed = set(), False
    while len(handled) < 10 or not committed:
        records = poll(consumer)
        for record in records:
            time.sleep(0 if record.value in handled else 0.35)
            handled.add(record.value)
        committed = commit(consumer) if records else committed
    consumer.close()


def read_uncommitted(correct):
    producer = KafkaProducer(**SERVERS, transactional_id="shop")
    producer.init_transactions()
    for kind, end in ("cancelled ", producer.abort_transaction), ("paid ", producer.commit_transaction):
        producer.begin_transaction()
        send(producer, 10, kind)
        producer.flush()
        end()
    consumer = subscribe(isolation_level="read_committed" if correct else "read_uncommitted")
    while b"paid order 9" not in [record.value for record in poll(consumer)]:
        pass
    commit(consumer)
    consumer.close()


def late_start(correct):
    """A worker."""
    consumer = subscribe(auto_offset_reset="earliest" if correct else "latest")
    while True:
        if records := poll(consumer):
            for record in records:
                process(record)
            commit(consumer)


def relay(correct):
    """A worker: it writes one invoice for each order."""
    producer = KafkaProducer(**SERVERS, transactional_id="relay")
    producer.init_transactions()
    consumer = subscribe(isolation_level="read_committed", max_poll_records=20)
    while True:
        # kafka-python can miss its assignment if poll() times out during a join.
        if not (batch := consumer.poll(5000)):
            continue
        producer.begin_transaction()
        try:
            for records in batch.values():
                for record in records:
                    producer.send("invoices", b"invoice for " + record.value)
            if correct:
                offsets = {one: OffsetAndMetadata(records[-1].offset + 1, "", -1) for one, records in batch.items()}
                producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
            producer.commit_transaction()
        except KafkaError:
            producer.abort_transaction()
            for partition in batch.keys() & consumer.assignment():
                consumer.seek(partition, batch[partition][0].offset)
            continue
        if not correct:
            commit(consumer)


if __name__ == "__main__":
    globals()[sys.argv[1]](sys.argv[2] == "correct")
