# An operator fences a running transactional producer. Does that stop it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: fenceProducers, force terminate transaction, InvalidProducerEpochException, transaction.version, KIP-890
# keywords: producer epoch, ProducerFencedException, admin client, stop a producer
name: With transaction.version 2, a busy producer can recover from repeated fencing
about: |
  Not reliably. Fencing first aborts the open transaction and increments the producer epoch. The next send fails, and
  the application aborts. With transaction.version 2 (the default since Kafka 4.0), that abort gives it the new epoch,
  so it usually opens a new transaction before the admin client retries. This repeats about once a second until the
  admin client times out after a minute. It ends sooner if a retry finds no open transaction or the fence hits a commit
  instead of a send. With version 1, the first attempt stops the producer. To remove a producer reliably, stop its
  process first.
start: warm
duration: 2min
topics:
  orders: { partitions: 1 }
producers:
  p: { topic: orders, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: p } }
consumers:
  careful: { topics: [orders], config: { isolation.level: read_committed } }
timeline:
  - { id: fence, at: 20.7s, fence: p }
variants:
  version-2: {}
  version-1: { cluster.features.transaction.version: 1 }
expect:
  - version-1: elapsed(fence, client_state(p) == FATAL_ERROR) < 2s
  - version-1: transaction_epoch(p) == 2
  - version-1: exceptions(p) > 0
  - version-2: exceptions(p, InvalidProducerEpochException) > 0
  - skipped(careful) == 0
  - aborted_reads(careful) == 0
  - lost() == 0
  - version-2: exceptions(p, InvalidProducerEpochException) < 90  # about one a second, for a minute at most
  - version-2: last(exceptions(p, InvalidProducerEpochException)) < 83s
  - version-2:
      - any:
          - exceptions(p, InvalidProducerEpochException) > 50
          - client_state(p) == FATAL_ERROR
show:
  - time until the producer is fenced: elapsed(fence, client_state(p) == FATAL_ERROR)
  - failed sends: exceptions(p, InvalidProducerEpochException)
plots: [failed, processed]
labels: { p: producer, careful: read_committed consumer }
ask:
  - question: transaction.version is 1. An operator fences a running transactional producer. What happens to it?
    until: fence
    variant: version-1
    answers:
      - it continues, and only new producers are rejected: transaction_epoch(p) == 0
      - it stops, and its error is fatal for the client: elapsed(fence, client_state(p) == FATAL_ERROR) < 2s
      - it loses records that were acknowledged: lost() > 0
    overlooked: Fencing increments the producer epoch, and brokers reject the old epoch from then on.
    next: Why can the producer recover with transaction.version 2?
    next.answer: >-
      Fencing first aborts the open transaction and increments the epoch. With version 2, the coordinator treats the
      producer's own abort as a retry and returns the new epoch. A busy producer then opens a new transaction before the
      admin client retries.
