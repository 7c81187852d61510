"""The bugs of docs/examples/bugs/bugs.py with aiokafka. Usage: aiokafka_client.py NAME faulty|correct"""

import asyncio
import os
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, ConsumerRebalanceListener
from aiokafka.errors import KafkaError

SERVERS = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
SAFE = {"acks": "all", "enable_idempotence": True}


async def send(producer, count, prefix=""):
    futures = []
    for number in range(count):
        futures.append(await producer.send("orders", f"{prefix}order {number}".encode()))
        await asyncio.sleep(0.005)
    return futures


async def write(settings, count=60, check=True):
    async with AIOKafkaProducer(**SERVERS, **settings) as producer:
        futures = await send(producer, count)
        if check:
            await asyncio.gather(*futures)


def subscribe(listener=None, **settings):
    usual = {"group_id": "mail", "auto_offset_reset": "earliest", "enable_auto_commit": False}
    consumer = AIOKafkaConsumer(heartbeat_interval_ms=300, **SERVERS, **usual | settings)
    consumer.subscribe(["orders"], listener=listener)
    return consumer


async def poll(consumer, most):
    batch = await consumer.getmany(timeout_ms=200, max_records=most)
    return [record for records in batch.values() for record in records]


async def commit(consumer):
    try:
        await consumer.commit()
    except KafkaError:  # after a rebalance, the records are delivered again
        return False
    return True


def process(record):
    with open(os.environ["KAFKASIM_WITNESS"], "a") as witness:
        witness.write(f"{record.topic}-{record.partition}@{record.offset}\n")


async def weak_acks(correct):
    await write(SAFE if correct else {"acks": 1})


async def no_idempotence(correct):
    await write({"acks": "all", "enable_idempotence": correct})


async def ignored_errors(correct):
    await write(SAFE, check=correct)


async def no_flush(correct):
    producer = AIOKafkaProducer(**SERVERS, **SAFE)
    await producer.start()
    futures = await send(producer, 200)
    if correct:
        await producer.stop()
    if any(future.done() and future.exception() for future in futures):
        sys.exit("some orders are not stored")


async def early_commit(correct):
    """A worker: it runs until it is stopped."""
    async with subscribe() as consumer:
        while True:
            if records := await poll(consumer, 20):
                if not correct:
                    await commit(consumer)
                await asyncio.gather(*(asyncio.to_thread(process, record) for record in records))
                if correct:
                    await commit(consumer)


async def slow_handler(correct):
    await write(SAFE, 10)
    async with subscribe(max_poll_interval_ms=2000, session_timeout_ms=2000) as consumer:
        handled, committed = set(), False
        while len(handled) < 10 or not committed:
            records = await poll(consumer, 1 if correct else 10)
            for record in records:
                await asyncio.sleep(0 if record.value in handled else 0.35)
                handled.add(record.value)
            committed = await commit(consumer) if records else committed


async def read_uncommitted(correct):
    async with AIOKafkaProducer(**SERVERS, transactional_id="shop") as producer:
        for kind, end in ("cancelled ", producer.abort_transaction), ("paid ", producer.commit_transaction):
            await producer.begin_transaction()
            await asyncio.gather(*await send(producer, 10, kind))
            await end()
    async with subscribe(isolation_level="read_committed" if correct else "read_uncommitted") as consumer:
        while b"paid order 9" not in [record.value for record in await poll(consumer, 100)]:
            pass
        await commit(consumer)


async def late_start(correct):
    """A worker."""
    async with subscribe(auto_offset_reset="earliest" if correct else "latest") as consumer:
        while True:
            if records := await poll(consumer, 20):
                for record in records:
                    process(record)
                await commit(consumer)


class WaitForTransaction(ConsumerRebalanceListener):
    """aiokafka rebalances in the background, and would read the committed offsets while a transaction is open."""

    def __init__(self):
        self.lock = asyncio.Lock()

    async def on_partitions_revoked(self, revoked):
        async with self.lock:
            pass

    async def on_partitions_assigned(self, assigned):
        pass


async def relay(correct):
    """A worker: it writes one invoice for each order. It exits if a transaction fails."""
    producer, listener = AIOKafkaProducer(**SERVERS, transactional_id="relay"), WaitForTransaction()
    async with producer, subscribe(listener if correct else None, isolation_level="read_committed") as consumer:
        while True:
            if not (batch := await consumer.getmany(timeout_ms=200, max_records=20)):
                continue
            async with listener.lock, producer.transaction():
                for records in batch.values():
                    for record in records:
                        await producer.send("invoices", b"invoice for " + record.value)
                if correct:
                    offsets = {partition: records[-1].offset + 1 for partition, records in batch.items()}
                    await producer.send_offsets_to_transaction(offsets, "mail")
            if not correct:
                await commit(consumer)


if __name__ == "__main__":
    asyncio.run(globals()[sys.argv[1]](sys.argv[2] == "correct"))
