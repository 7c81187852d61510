# What happens if two instances of a service use the same transactional.id?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: duplicate transactional.id, unique transactional.id per instance, InvalidProducerEpochException
# keywords: ProducerFencedException, initTransactions timeout, producer fencing, transaction.version, KIP-890
name: With a shared transactional.id, one instance gets errors, and the other may never start
about: |
  A transactional.id identifies one producer. When the second instance starts, the coordinator aborts the first one's
  open transaction. With transaction.version 1, that fences the first instance. With version 2 (the default since Kafka
  4.0), the first instance can abort and continue. If it sends continuously, it opens a new transaction before each
  retry of the second. About one send in ten then fails, and the first instance commits nothing more. The second times
  out in initTransactions(). An instance that sends only a few records per second is fenced, as in version 1. Give each
  instance its own ID, and keep that ID across restarts.
start: warm
duration: 100s
topics:
  orders: { partitions: 1 }
producers:
  first: { topic: orders, rate: 100/s, transaction: { every: 1s }, config: { transactional.id: shop-1 } }
  second: { topic: orders, rate: 100/s, start: 20s, transaction: { every: 1s }, config: { transactional.id: shop-1 } }
variants:
  one-id: {}
  one-id-version-1: { cluster.features.transaction.version: 1 }
  an-id-each: { producers.second.config: { transactional.id: shop-2 } }
expect:
  - one-id: acked(second) == 0
  - one-id: exceptions(second, TimeoutException) == 1  # initTransactions(), after max.block.ms
  - one-id: failed(first) > 100
  - one-id-version-1: client_state(first) == FATAL_ERROR
  - one-id-version-1: exceptions(first) > 0
  - one-id-version-1: last(acked(first)) between 18s and 22s
  - one-id-version-1: acked(second) > 7900
  - an-id-each: exceptions() == 0
  - lost() == 0
  - one-id: failed(first) between 700 and 1200  # of about 8,000 sends after 20 s
  - one-id: total(transaction_state(first) == CompleteCommit) < 250ms  # only the commits of the first 20 s
show:
  - failed records, first instance: failed(first)
  - last acknowledgement, first instance: last(acked(first))
  - acknowledged records, second instance: acked(second)
plots: [throughput, failed]
ask:
  - question: >-
      An instance of a service sends 100 records/s in transactions and continues after errors. A second instance starts
      with the same transactional.id. What happens with the defaults of Kafka 4.3?
    variant: one-id
    answers:
      - the first keeps failing, and the second cannot start:
          - acked(second) == 0
          - failed(first) > 100
      - both keep running, and their records are interleaved:
          - acked(second) > 0
          - failed(first) == 0
      - the first is fenced, and the second takes over: acked(second) > 7000
    overlooked: >-
      The second instance aborts the first one's transaction, but the first opens a new one before the second retries.
    next: How do you choose the IDs for ten instances?
    next.answer: >-
      Give each instance an ID that is unique and stays the same across its restarts, such as shop-0 to shop-9. The pod
      name in a Kubernetes StatefulSet works well. Do not use a random suffix.
