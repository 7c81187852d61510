# Should I call commitSync() after every record? What does it cost, and what does it prevent?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: commitSync, commit after every message, commit frequency, commit strategy, manual commit vs auto-commit
# keywords: commit overhead, consumer throughput, per-record commit, AckMode.RECORD
name: Calling commitSync() after every record adds a round trip per record
about: |
  Each commitSync() is a write to __consumer_offsets that waits for all in-sync replicas, like acks=all. A consumer that
  needs 0.4 ms per record waits several times as long for each commit. Here it processes less than a quarter of the
  records that it does with one commit per poll. In return, at most one record is reprocessed after a crash, instead of
  up to one poll (max.poll.records, 500). The guarantee is still at-least-once.
duration: 60s
settle: 0s
topics:
  t: { partitions: 1, preload: { records: 200000, spacing: 1ms, batch: 500 } }
consumers:
  g:
    topics: [t]
    process: 0.4ms
    commit: sync.record
    config: { auto.offset.reset: earliest, session.timeout.ms: 6s, heartbeat.interval.ms: 2s }
timeline:
  - { id: kill, at: 30.02s, crash: g, for: 10s }
variants:
  per-record: {}
  per-poll: { consumers.g.commit: sync }
  auto: { consumers.g.commit: auto }
expect:
  - per-record: ["processed(g) < 30000", redelivered(g) <= 500]
  - per-poll: ["processed(g) > 90000", redelivered(g) <= 500]
  - auto: ["processed(g) > 90000", "redelivered(g) between 500 and 13000"]
  - per-record: [processed(g) < 22500, processed_again(g) <= 1]
  - per-poll: processed_again(g) <= 500
plots:
  - processed
  - "Records processed twice: processed_again(g)"
ask:
  - question: >-
      A consumer needs 0.4 ms per record. With one commit per poll it processes more than 90,000 records in this
      one-minute run. How many does it process with commitSync() after every record?
    variant: per-record
    answers:
      - more than 90,000: processed(g) > 90000
      - 40,000 to 60,000: processed(g) between 40000 and 60000
      - fewer than 30,000: processed(g) < 30000
    overlooked: Each commit is a replicated write, and commitSync() blocks until it is acknowledged.
    next: What does a commit per record prevent after a crash?
    next.answer: >-
      A commit per record prevents the reprocessing of a whole poll, which is up to 500 records by default. At most one
      record is processed twice. The guarantee is still at-least-once.
labels: { g: consumer group }
