# A follower stops replicating but keeps sending heartbeats. Why is that worse than a crash?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: stalled follower, slow follower, gray failure, replica.lag.time.max.ms, REQUEST_TIMED_OUT
# keywords: duplicates without a crash, acks=all stalls, ISR shrink
name: A stalled follower blocks acks=all writes for longer than a crashed one
about: |
  The controller fences a crashed follower after about 9 s, which removes it from the ISR. A stalled follower still
  sends heartbeats, so the leader has to remove it. That takes 30 to 45 s: replica.lag.time.max.ms is 30 s, and the
  leader checks every 15 s. Produce requests time out after 30 s, although the leader has appended their records.
  A producer without idempotence retries them, so the log gets duplicates without any crash.
start: warm
duration: 70s
topics: { orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers:
  shop: { topic: orders, rate: 10/s, config: { acks: all, enable.idempotence: false } }
timeline:
  - { id: fault, at: 10s, cut: broker 3, from: broker 1, for: 55s }
variants:
  stalled: {}
  crashed: { timeline: [{ id: fault, at: 10s, crash: broker 3, for: 55s }] }
  idempotent: { producers.shop.config: { acks: all, enable.idempotence: true } }
expect:
  - stalled: [gap(shop) between 29.5s and 46s, duplicated(shop) > 0, fenced(broker 3) never]
  - crashed: [gap(shop) between 6.9s and 10.5s, duplicated(shop) == 0]
  - idempotent: [gap(shop) between 29.5s and 46s, duplicated(shop) == 0]
  - isr(orders-0) == [1, 2] at 60s
  - lost(shop) == 0
show:
  - time until the ISR shrinks: elapsed(fault, isr(orders-0) == [1, 2])
ask:
  - question: A follower reaches the controller but not the leader. How long do writes with acks=all stall?
    until: fault
    variant: stalled
    answers:
      - not at all, because two replicas satisfy min.insync.replicas: gap(shop) < 1s
      - about 9 s, until the controller fences the follower: gap(shop) between 1s and 12s
      - 30 to 45 s, until the leader removes it from the ISR: gap(shop) > 12s
    overlooked: The controller sees only heartbeats. Only the leader notices that a follower has stopped fetching.
    next: Which setting shortens the stall, and what does a lower value cost?
    next.answer: >-
      A lower replica.lag.time.max.ms (30 s by default) makes the leader remove the follower sooner. The cost is that
      short pauses or traffic bursts also remove healthy followers. The ISR then flaps and falls below
      min.insync.replicas more often.
