# yaml-language-server: $schema=../scenario.schema.json
name: a coordinator that dies in the middle of a join phase takes the join phase with it
about: |
  A join phase lives in memory only. The next coordinator loads the group as Stable in its old generation, without the newcomer, which must ask for a new member id.
  Eager members that had revoked stand still from their revocation until the group is loaded elsewhere and has rebalanced again.
kafka: "4.3"
duration: 45s
settle: 0s
cluster: { brokers: 3, config: { offsets.topic.num.partitions: 4, auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3]] }                    # broker 3 leads no data
  __consumer_offsets: { assignment: [[3, 1, 2], [3, 1, 2], [3, 1, 2], [3, 1, 2]] }                         # and coordinates
producers:
  load: { topic: t, rate: 100/s, burst: 12, partition: round_robin, config: { acks: all } }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, process.poll: 100ms, config: { partition.assignment.strategy: range } }
timeline:
  - { id: t0, at: 14s..17s, sleep: m/2, for: 12s }     # holds the join phase open
  - { after: t0, delay: 1s, join: m }                  # m/4
  - after: t0
    delay: 4.24s                                       # every member has heartbeated since
    expect:
      - state(m) == PreparingRebalance
      - members(m) == 4
  - { id: kill, crash: coordinator of m }
expect:
  # 4.25 s + fencing (6.95 to 10.2 s) + load and search (0.1 to 1 s), but not before m/2 polls at 12 s
  - elapsed(t0, generation(m) == 2) between 11.9s and 15.8s
  - elapsed(kill, leader(__consumer_offsets-1) != 3) between 6.95s and 10.2s
  - rebalance_pause(m, t-0) between 7.6s and 14.9s     # since the heartbeat 1 to 4.2 s after the sleep began
  - generation(m) in [2, 3]                          # 3: the new member found the coordinator last, as in 2 of 10 real groups
  - members(m) == 4                                    # no trace of the newcomer's first member id
  - callbacks(m/1, lost) == 0
  - callbacks(m/3, lost) == 0
  - redelivered(m) == 0
  - assignment(m) == [[t-0, t-1], [t-2, t-3], [t-4], [t-5]]
