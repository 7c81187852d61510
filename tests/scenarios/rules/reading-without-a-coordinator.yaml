name: a dead coordinator stops only who waits for its answer
about: |
  On a real 4.3.0 cluster, with no partition of the topic on the coordinator's broker, a reader that commits by itself went on (at most 0.24 s
  between two polls with records). One that calls commitSync stalled for 10.9 s, with the fencing 8.8 s after the kill.
duration: 45s
settle: 0s
cluster: { brokers: 3, config: { offsets.topic.num.partitions: 1, auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2], [2, 1]] }
  __consumer_offsets: { assignment: [[3, 1, 2]] }
producers:
  load: { topic: t, rate: 100/s }
consumers:
  by-itself: { topics: [t], config: { auto.offset.reset: earliest } }
  in-turn: { topics: [t], commit: sync, config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 15s..18s, crash: broker 3 }
expect:
  - gap(by-itself) < 300ms after kill
  - gap(in-turn) between 6.9s and 11.3s after kill
  - rebalances(by-itself) == 0 after kill
  - rebalances(in-turn) == 0 after kill
