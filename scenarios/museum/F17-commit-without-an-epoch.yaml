# A consumer commits offset 1,100, and then the log is truncated to 1,000. Where does it resume?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: leader epoch, log truncation, truncation detection, OffsetAndMetadata, KIP-320
# keywords: consumer after unclean leader election, committed offset beyond log end, KAFKA-20507
name: An offset committed without its leader epoch can reset a consumer to the log start
about: |
  At 1,000, if it committed with auto-commit or commitSync() without arguments. Both store the leader epoch with the
  offset, and the new leader reports where that epoch ends (KIP-320, Kafka 2.3). An application that commits new
  OffsetAndMetadata(1100) omits the epoch. Offset 1,100 is then simply out of range, and auto.offset.reset=earliest
  rereads the whole log. Kafka 4.3 still behaves this way. Later releases explain it in their documentation
  (KAFKA-20507).
cluster: { config: { replica.lag.time.max.ms: 5000 }, features: { eligible.leader.replicas.version: 0 } }
topics:
  __consumer_offsets: { assignment: [[3]] }
  orders: { assignment: [[1, 2]], preload: { records: 1000, spacing: 10ms, batch: 100 }, config: { unclean.leader.election.enable: true } }
producers:
  checkout: { topic: orders, bootstrap: [broker 1], config: { acks: 1 } }
consumers:
  whole: { topics: [orders], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 2000 } }
  bare: { topics: [orders], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 2000 } }
timeline:
  - { poll: [whole, bare], timeout: 10s }
  - { freeze: broker 2 }
  - wait: isr(orders-0) == [1]
  - { send: checkout, records: 100, gets: ok }
  - { poll: [whole, bare], timeout: 2s }
  - { commit: whole/1, gets: ok }
  - { commit: bare/1, offsets: { orders-0: 1100 }, gets: ok }
  - { shutdown: [whole, bare] }
  - { crash: broker 1 }                             # only broker 1 has the last 100 records
  - { thaw: broker 2 }
  - wait: leader(orders-0) == 2
  - { start: [whole, bare] }
  - { poll: [whole, bare], timeout: 60s }
expect:
  - log_end(orders-0) == 1000
  - committed(whole, orders-0) == 1100
  - position(whole/1, orders-0) == 1000
  - redelivered(whole) == 0
  - redelivered(bare) == 1000
labels: { whole: group that commits the leader epoch, bare: group that commits no leader epoch }
ask:
  - question: >-
      An application commits offset 1,100 without a leader epoch. The log is then truncated to 1,000. Where does the
      consumer resume with auto.offset.reset=earliest?
    answers:
      - at 0, the log start: redelivered(bare) == 1000
      - at 1,000, the log end: redelivered(bare) == 0
    overlooked: >-
      Without the leader epoch, the consumer cannot detect the truncation. The offset is out of range, so
      auto.offset.reset applies.
    next: What do auto-commit and commitSync() without arguments do differently?
    next.answer: >-
      They commit the leader epoch together with the offset. The restarted consumer asks the new leader where that epoch
      ends and detects the truncation. It then resumes at offset 1,000 instead of the log start.
show:
  - records redelivered after a commit with the leader epoch: redelivered(whole)
  - ... without the leader epoch: redelivered(bare)
plots: [lost, redelivered]
