# Consumers fetch from a follower in their rack. Do they see records later, and can they lose their position?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: fetch from follower, follower fetching consistency, KIP-392, stale reads, OFFSET_NOT_AVAILABLE, client.rack
# keywords: RackAwareReplicaSelector, high watermark propagation, read replica failure
name: Fetching from a follower adds a small delay but skips and repeats no records
about: |
  They see records slightly later, because a follower learns the high watermark only from its next fetch response.
  Offsets are the same on all replicas. If the follower crashes, the consumer fails over to another replica. A follower
  that is behind the consumer's position responds with OFFSET_NOT_AVAILABLE or OFFSET_OUT_OF_RANGE. The consumer then
  retries or checks with the leader before it resets its position (KIP-392, Kafka 2.4). No record is skipped or read
  twice.
start: warm
duration: 60s
cluster: { racks: [a, b, c], config: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector } }
topics:
  orders: { assignment: [[1, 2, 3]] }
  __consumer_offsets: { assignment: [[1, 3]] }    # the crash does not delay offset commits
producers:
  checkout: { topic: orders, rate: 100/s, rack: a }
consumers:
  billing: { topics: [orders], rack: b, config: { client.rack: b } }
timeline:
  - { id: reads, at: 15s, note: all brokers are still running }
  - { id: gone, at: 20s, crash: broker 2, for: 15s }
variants:
  near: {}
  with-the-leader: { consumers.billing.rack: a, consumers.billing.config.client.rack: a }
expect:
  - near: "reads_from(billing/1, orders-0) == 2 at reads"
  - with-the-leader: "reads_from(billing/1, orders-0) == 1 at reads"
  - skipped(billing) == 0
  - redelivered(billing) == 0
  - unread(billing) == 0
ask:
  - question: A consumer fetches from a follower, and that broker crashes. What is the effect on the consumer?
    until: gone
    variant: near
    answers:
      - it receives every record once:
          - redelivered(billing) == 0
          - skipped(billing) == 0
      - it receives some records twice: redelivered(billing) > 0
      - it never receives some records: skipped(billing) > 0
    overlooked: Offsets are the same on every replica.
    next: What happens if the other replica is behind the consumer's position?
    next.answer: >-
      That replica responds with OFFSET_NOT_AVAILABLE or OFFSET_OUT_OF_RANGE. The consumer retries, or checks with the
      leader before it would reset its position. It skips no record and reads none twice.
show:
  - median end-to-end latency: end_to_end(billing, p50)
  - records skipped: skipped(billing)
  - records redelivered: redelivered(billing)
plots: [end-to-end]
