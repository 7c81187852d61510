# One follower freezes for 5 s out of every 6 s. How does that affect acks=all, and does it leave the ISR?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: slow follower, slow broker, high produce latency, tail latency, slowest in-sync replica, repeated GC pauses
# keywords: straggler, acks=all latency, RemoteTimeMs, degraded broker
name: A slow follower that stays in the ISR keeps delaying acks=all writes and consumers
about: |
  acks=all waits for all in-sync replicas. min.insync.replicas only sets the smallest ISR allowed. This follower stays
  in the ISR. It catches up whenever it runs, so it never exceeds replica.lag.time.max.ms (30 s), and its heartbeats
  arrive within broker.session.timeout.ms. Records wait 5 x 5 / (2 x 6) = 2.1 s on average. Consumers wait just as long,
  even for acks=1 records. A follower that freezes for 12 s is fenced after 7 to 10 s, and latency then returns to
  normal. Topic r2 has no replica on the slow broker, so its producer, pr, is not affected.
start: warm
duration: 48s
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  s: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  r2: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } }
producers:
  pt: { topic: t, rate: 20/s, config: { acks: all } }
  ps: { topic: s, rate: 20/s, config: { acks: 1, enable.idempotence: false } }
  pr: { topic: r2, rate: 20/s, config: { acks: all } }
consumers:
  gt: { assign: [t-0] }
  gs: { assign: [s-0] }
timeline:
  - { id: nap, every: 6s from 1s until 46s, freeze: broker 3, for: 5s }
variants:
  minimum-2: {}
  minimum-1: { topics.t.config: { min.insync.replicas: 1 } }
  once-12s: { timeline.nap.every: 100s from 1s until 46s, timeline.nap.for: 12s }
expect:
  - minimum-2: [isr_shrinks(t-0) == 0, "latency(pt, mean) between 1.9s and 2.3s", "latency(pt, max) between 4.8s and 5.2s"]
  - minimum-1: [isr_shrinks(t-0) == 0, "latency(pt, mean) between 1.9s and 2.3s", "latency(pt, max) between 4.8s and 5.2s"]
  - once-12s: [isr_shrinks(t-0) == 1, time(fenced(broker 3)) between 7.9s and 11.3s, "latency(pt, max) between 6.5s and 10.4s"]
  - latency(ps, p50) < 50ms
  - latency(pr, p50) < 50ms
  - minimum-2: ["end_to_end(gt, mean) > 1.9s", "end_to_end(gs, mean) > 1.9s"]
  - once-12s: latency(pt, p50) < 50ms
  - latency(pr, p99) < 50ms
show:
  - mean produce latency, acks=all: latency(pt, mean)
  - mean produce latency, acks=1: latency(ps, mean)
  - mean end-to-end latency, acks=1: end_to_end(gs, mean)
  - ISR shrinks: isr_shrinks(t-0)
labels:
  pt: producer with acks=all to topic t
  ps: producer with acks=1 to topic s
  pr: producer with acks=all to topic r2
  gt: consumer of topic t
  gs: consumer of topic s
ask:
  - question: >-
      One of three replicas freezes for 5 s out of every 6 s. min.insync.replicas is 2. What latency does a producer
      with acks=all see?
    variant: minimum-2
    answers:
      - seconds, until the follower leaves the ISR: isr_shrinks(t-0) > 0
      - seconds, for as long as the freezes continue:
          - isr_shrinks(t-0) == 0
          - latency(pt, mean) between 1.9s and 2.3s
      - milliseconds, because two replicas are enough: latency(pt, mean) < 100ms
    overlooked: >-
      The follower catches up whenever it runs, so it stays in the ISR. acks=all waits for all in-sync replicas.
    next: What would remove the follower from the ISR?
    next.answer: >-
      The controller removes it if it sends no heartbeat for broker.session.timeout.ms (9 s). The leader removes it if
      it has not caught up for replica.lag.time.max.ms (30 s). Freezes of 5 s reach neither limit, so an operator must
      stop the broker or lower a timeout.
plots: [end-to-end]
