# yaml-language-server: $schema=../scenario.schema.json
name: a static member that stops polling is not missed by anybody, its partitions just stall
about: |
  With group.instance.id the client sends no LeaveGroup after max.poll.interval.ms, it only stops heartbeating; the session lasts 45 s. Back after 20 s: the late
  commit fails, onPartitionsLost, join with the same instance id, same generation, same partitions, no rebalance.
kafka: "4.3"
duration: 42s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, static: true, process.poll: 100ms, config: { partition.assignment.strategy: range, max.poll.interval.ms: 8000 } }
timeline:
  - { id: stuck, at: 12s..15s, sleep: m/2, for: 20s }
  - { after: stuck, delay: 19s, commit: m/2, gets: CommitFailedException }
expect:
  - members(m) == 3 after stuck
  - rebalances(m) == 0
  - generation(m) == 1
  - state(m) == Stable
  - callbacks(m/2, lost) == 1
  - callbacks(m/1, revoked) == 0
  - gap(m, t-2) between 19.9s and 21.3s after stuck
  - gap(m, t-0) < 1.5s after stuck
  - redelivered(m) between 30 and 300                              # two partitions, 67/s, since the last auto-commit 0.9 to 4 s ago
  - assignment(m) == [[t-0, t-1], [t-2, t-3], [t-4, t-5]]
