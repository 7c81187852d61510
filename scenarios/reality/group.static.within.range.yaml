# yaml-language-server: $schema=../scenario.schema.json
name: a static member that is back before its session ends finds its partitions waiting, and the group never notices
about: |
  Killed, started again after 4 to 5 s, session 10 s. The new process joins with the same instance id: the member id is replaced, same generation, same partition,
  no rebalance. Its partition stands still for the restart and repeats what was read since the last auto-commit.
kafka: "4.3"
duration: 26s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 4, static: true, process.poll: 100ms, config: { partition.assignment.strategy: range, session.timeout.ms: 10000 } }
timeline:
  - { id: kill, at: 12s..15s, crash: m/4 }             # the first auto-commit was at 11.0 to 11.1 s
  - { id: back, after: kill, delay: 4.3s..4.9s, start: m/4 }
expect:
  - rebalances(m) == 0
  - generation(m) == 1
  - state(m) == Stable
  - members(m) == 4
  - elapsed(back, assignment(m/4) == [t-5]) < 1.2s
  - gap(m, t-5) between 4.2s and 6.2s after kill
  - gap(m, t-0) < 1.5s after kill                      # the others read on
  - callbacks(m/1, revoked) == 0
  - redelivered(m) between 15 and 150                  # 33/s since a commit 0.9 to 4 s before the kill
  - skipped(m) == 0 after kill
  - assignment(m) == [[t-0, t-1], [t-2, t-3], [t-4], [t-5]]
