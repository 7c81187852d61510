# yaml-language-server: $schema=../scenario.schema.json
name: a commitSync that meets a clean stop of the coordinator retries inside the call
about: |
  NOT_COORDINATOR, FindCoordinator, again: the application sees at most a longer call. No exception, nothing delivered twice.
kafka: "4.3"
duration: 35s
settle: 0s
cluster: { brokers: 3, config: { offsets.topic.num.partitions: 4, auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3]] }                    # broker 3 leads no data
  __consumer_offsets: { assignment: [[3, 1, 2], [3, 1, 2], [3, 1, 2], [3, 1, 2]] }                         # and coordinates
producers:
  load: { topic: t, rate: 100/s, burst: 12, partition: round_robin, config: { acks: all } }
consumers:
  m: { topics: [t], members: 3, process.poll: 100ms, commit: sync, config: { partition.assignment.strategy: range } }
timeline:
  - { id: stop, at: 14s..17s, shutdown: coordinator of m }
expect:
  - elapsed(stop, leader(__consumer_offsets-1) != 3) < 2s          # controlled shutdown moves it in about 0.2 s (1.9 s once, on the busy rig)
  - gap(m) < 1.4s after stop
  - end_to_end(m, max) > 0.2s after stop
  - exceptions(m/1) == 0
  - exceptions(m/2) == 0
  - exceptions(m/3) == 0
  - generation(m) == 1
  - rebalances(m) == 0
  - state(m) == Stable
  - members(m) == 3
  - callbacks(m/1, revoked) == 0
  - callbacks(m/1, lost) == 0
  - redelivered(m) == 0
