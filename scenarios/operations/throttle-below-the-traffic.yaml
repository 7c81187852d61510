# Why does a throttled partition reassignment never finish?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: reassignment stuck, replication throttle, leader.replication.throttled.rate, replication quota, KIP-73
# keywords: reassignment does not complete, slow reassignment, kafka-reassign-partitions --throttle
name: A reassignment never completes if its throttle is below the live traffic
about: |
  The throttle also counts the traffic of the in-sync followers, although it never slows them down. The producer writes
  200 KB/s, so the leader sends 400 KB/s to its two followers. A throttle of 300 KB/s then leaves nothing for the new
  replica. With 500 KB/s, the remainder is less than the producer adds, so the new replica still falls behind. The
  throttle must exceed the traffic of all three followers. With 1.5 MB/s the reassignment completes.
duration: 60s
settle: 0s
cluster: { brokers: 4 }
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 100, value.size: 100KB } }
producers:
  checkout: { topic: orders, rate: 10/s, phase: 0s, value.size: 20KB }
timeline:
  - { id: move, at: 5s, reassign: orders-0, to: [1, 2, 4], throttle: 300KB/s }
variants:
  low: {}
  medium: { timeline.move: { throttle: 500KB/s } }
  high: { timeline.move: { throttle: 1500KB/s } }
expect:
  - gap(checkout) < 1s
  - low: ["adding(orders-0) == [4]", size(orders-0 on broker 4) < 5MB]
  - medium: ["adding(orders-0) == [4]"]
  - high: ["replicas(orders-0) == [1, 2, 4]"]
plots: offsets
ask:
  - question: >-
      A partition with three replicas holds 10 MB and gets 200 KB/s. You move one replica with a throttle of 300 KB/s.
      What do you see after a minute?
    until: move
    variant: low
    answers:
      - the new replica has stopped copying: size(orders-0 on broker 4) < 5MB
      - the new replica copies at 300 KB/s: size(orders-0 on broker 4) > 12MB
      - the in-sync followers fall behind and leave the ISR: isr_shrinks(orders-0) > 0
    overlooked: The fetches of in-sync followers count against the leader's throttle.
    next: Which throttle does a partition with this traffic need at least?
    next.answer: >-
      The throttle must be above 600 KB/s: 400 KB/s for the two in-sync followers and 200 KB/s for the new replica to
      keep up. Only the rate above that reduces the 10 MB backlog. With 1.5 MB/s, the reassignment completes here.
