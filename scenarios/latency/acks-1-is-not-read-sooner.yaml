# Does acks=1 lower end-to-end latency? Can consumers read a record before the followers have it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: high watermark, end-to-end latency, acks=1 vs acks=all latency, when is a record visible, committed record
# keywords: log end offset, low latency, acknowledged but not consumed
name: acks=1 acknowledges a record sooner, but consumers cannot read it any sooner
about: |
  No. Consumers read only up to the high watermark, which advances when all in-sync replicas have a record. The
  producer's acks setting does not change that. Here both followers lose their connection to the leader. acks=1 writes
  are still acknowledged within milliseconds, but consumers receive nothing. With min.insync.replicas=1, delivery
  resumes after 30 to 45 s, when the leader shrinks the ISR (replica.lag.time.max.ms plus the time to the next check).
  With min.insync.replicas=2, it resumes only when a follower is back.
start: warm
duration: 100s
topics:
  a: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 1 } }
  b: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  pa: { topic: a, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
  pb: { topic: b, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
  careful: { topic: a, rate: 100/s, config: { acks: all } }
consumers:
  ga: { topics: [a] }
  gb: { topics: [b] }
timeline:
  - { id: cut, at: 10s, cut: broker 1, from: [broker 2, broker 3], for: 60s }
  - { id: quiet, at: 12s, note: the responses in flight have arrived }
expect:
  - elapsed(cut, isr(a-0) == [1]) between 29.4s and 46s
  - latency(pa, max) < 60ms
  - latency(pb, max) < 60ms
  - end_to_end(ga, p50) > latency(pa, p50)
  - end_to_end(ga, max) between 29s and 46.5s
  - gap(careful) between 29s and 46.5s      # acknowledged when consumers can read the record
  - end_to_end(gb, max) between 59s and 76s
  - delivered(gb) == 0 from quiet to cut.end
  - lost() == 0
  - skipped(ga) == 0
show:
  - max produce latency, acks=1: latency(pa, max)
  - max produce latency, acks=all: latency(careful, max)
  - max time until a consumer reads a record: end_to_end(ga, max)
plots: [latency, end-to-end]
labels:
  pa: producer with acks=1 to topic a
  pb: producer with acks=1 to topic b
  careful: producer with acks=all to topic a
  ga: group that reads topic a
  gb: group that reads topic b
ask:
  - question: >-
      Both followers lose their connection to the leader. min.insync.replicas is 1, and the producer uses acks=1. When
      do consumers receive the next record?
    until: cut
    answers:
      - immediately, when the leader has appended it: end_to_end(ga, max) < 1s
      - after about 10 s, when the followers are fenced: end_to_end(ga, max) between 5s and 15s
      - after 30 s or more, when the ISR has shrunk: end_to_end(ga, max) between 29s and 46.5s
    overlooked: Consumers cannot read past the high watermark, whichever acks setting the producer uses.
    next: What does acks=1 improve, then?
    next.answer: >-
      acks=1 lowers the produce latency, because the leader responds without waiting for the followers. The producer can
      also keep writing while followers are slow or down. The cost is that a leader failure can lose acknowledged
      records.
