# A follower freezes for 20 s. How long does acks=all block, and which timeout ends the wait?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: GC pause, frozen follower, ISR shrink, broker.session.timeout.ms, replica.lag.time.max.ms, acks=all stalls
# keywords: follower failure, in-sync replicas, latency spike, broker fenced
name: A frozen follower blocks acks=all for 7 to 10 s, until the controller fences it
about: |
  acks=all waits for every in-sync replica, and two timeouts can remove a frozen follower from the ISR. The leader
  applies replica.lag.time.max.ms (30 s, checked every 15 s). The controller applies broker.session.timeout.ms (9 s
  after the last heartbeat, so 7 to 10 s after the freeze begins). The session expires first, so writes stall about as
  long as after a leader crash. When the follower resumes, it is unfenced, catches up and rejoins the ISR automatically.
start: warm
duration: 60s
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  careful: { topic: t, rate: 100/s, config: { acks: all } }
  hasty: { topic: t, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
consumers:
  reader: { assign: [t-0] }
timeline:
  - { id: nap, at: 10s, freeze: follower 1 of t-0, for: 20s }
expect:
  - elapsed(nap, isr(t-0) == [1, 3]) between 6.9s and 10.3s
  - gap(careful) between 6.9s and 10.4s
  - latency(careful, replication, max) > 6.8s
  - latency(hasty, max) < 60ms
  - end_to_end(reader, max) between 6.9s and 10.5s     # consumers wait as long as acks=all does
  - leader(t-0) == 1 always
  - elapsed(nap.end, isr(t-0) == [1, 2, 3]) < 6s
  - lost() == 0
  - errors(careful) == 0
labels: { careful: producer with acks=all, hasty: producer with acks=1 }
plots: [latency, end-to-end]
ask:
  - question: >-
      A topic has three replicas and min.insync.replicas=2. One follower freezes for 20 s. How long does a producer with
      acks=all wait?
    until: nap
    answers:
      - 30 s, until replica.lag.time.max.ms expires: gap(careful) > 29s
      - not at all, because two replicas are enough: gap(careful) < 1s
      - 7 to 10 s, until the follower is fenced: gap(careful) between 6.9s and 10.4s
      - 20 s, until the follower resumes: gap(careful) between 15s and 25s
    overlooked: >-
      acks=all waits for all in-sync replicas. min.insync.replicas only sets the smallest ISR that accepts such writes.
    next: Does the freeze affect consumers?
    next.answer: >-
      Yes. The high watermark cannot advance while the frozen follower is in the ISR. Consumers receive no new records
      for the same 7 to 10 s, even records that were written with acks=1.
