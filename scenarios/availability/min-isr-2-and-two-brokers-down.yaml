# Two of three brokers are down and min.insync.replicas is 2. Can clients still write and read?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: min.insync.replicas, NotEnoughReplicasException, NOT_ENOUGH_REPLICAS, two brokers down, under min ISR
# keywords: how many brokers can fail, fault tolerance, writes rejected, high watermark, availability
name: Below min.insync.replicas, acks=all is rejected and acks=1 records are unreadable
about: |
  With one in-sync replica left, the leader rejects acks=all writes with NOT_ENOUGH_REPLICAS but accepts acks=1 writes.
  Since Kafka 3.7 the high watermark does not advance below min.insync.replicas, so consumers see no new records from
  either producer. Rejected records are not lost. The producer retries for up to delivery.timeout.ms (2 min) and
  succeeds when a second replica is back. The first rejection comes after 30 s, because the request that was in flight
  at the crash must first time out (request.timeout.ms).
start: warm
duration: 70s
topics:
  safe: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  fast: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  careful: { topic: safe, rate: 50/s, config: { acks: all } }
  hasty: { topic: fast, rate: 50/s, config: { acks: 1, enable.idempotence: false } }
consumers:
  reader: { assign: [safe-0, fast-0], commit: none }
timeline:
  - { id: outage, at: 5s, crash: followers of safe-0, for: 45s }
  - { id: alone, wait: count(isr(safe-0)) == 1 }
  - { id: refused, wait: "errors(careful, NOT_ENOUGH_REPLICAS) > 0", within: 40s }
  - { id: back, wait: count(isr(safe-0)) >= 2, within: 60s }
expect:
  - elapsed(outage, count(isr(safe-0)) == 1) between 6.9s and 10.3s
  - elapsed(outage, errors(careful, NOT_ENOUGH_REPLICAS) > 0) between 29s and 31s   # after request.timeout.ms
  - gap(careful) > 40s
  - gap(hasty) < 0.5s
  - delivered(reader) <= 10 from alone to back
  - lost(careful) == 0
  - lost(hasty) == 0
  - failed(careful) == 0
  - under_min_isr() == 0 at 70s
labels: { careful: producer with acks=all, hasty: producer with acks=1 }
plots: [latency, end-to-end]
ask:
  - question: >-
      Two of three brokers crash, and min.insync.replicas is 2. What happens to records that are sent with acks=1?
    until: outage
    answers:
      - they are accepted, but consumers must wait:
          - gap(hasty) < 0.5s
          - delivered(reader) <= 10 from alone to back
      - they are rejected with NOT_ENOUGH_REPLICAS: gap(hasty) > 20s
      - they are accepted, and consumers read them: delivered(reader) > 100 from alone to back
    overlooked: >-
      The high watermark does not advance while the ISR is below min.insync.replicas. Consumers cannot read past it.
    next: Which error does the producer with acks=all get, and when?
    next.answer: >-
      The producer gets NOT_ENOUGH_REPLICAS about 30 s after the crash, because the request in flight must first time
      out (request.timeout.ms). It retries for up to delivery.timeout.ms (2 min) and succeeds when a second replica is
      back in the ISR.
