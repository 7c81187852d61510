# yaml-language-server: $schema=../scenario.schema.json
name: two static members killed together and restarted within the session cost no rebalance either
about: |
  As with one: each new process replaces the member id behind its instance id. Only their two partitions stand still, the other four never pause.
kafka: "4.3"
duration: 26s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 4, static: true, process.poll: 100ms, config: { partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10000 } }
timeline:
  - { id: kill, at: 12s..15s, crash: [m/3, m/4] }
  - { id: back, after: kill, delay: 4.4s..4.7s, start: [m/3, m/4] }
expect:
  - rebalances(m) == 0
  - generation(m) == 1
  - state(m) == Stable
  - members(m) == 4
  - elapsed(back, assignment(m/3) == [t-2]) < 1.2s
  - elapsed(back, assignment(m/4) == [t-3]) < 1.2s
  - gap(m, t-2) between 4.3s and 6s after kill
  - gap(m, t-3) between 4.3s and 6s after kill
  - gap(m, t-0) < 1.5s after kill
  - redelivered(m) between 30 and 300                  # two partitions, 67/s since a commit 0.9 to 4 s before the kill
  - skipped(m) == 0 after kill
  - assignment(m) == [[t-0, t-4], [t-1, t-5], [t-2], [t-3]]
