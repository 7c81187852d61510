# yaml-language-server: $schema=../scenario.schema.json
name: a member that stops polling leaves by itself after max.poll.interval.ms, and its late commit fails on the client
about: |
  Heartbeats go on in the background, so the session never ends. 8 s after the last poll the heartbeat thread sends LeaveGroup; the others go on from the last
  commit. After 20 s commitSync fails without a request, the next poll calls onPartitionsLost and joins as a newcomer.
kafka: "4.3"
duration: 42s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, process.poll: 100ms, config: { partition.assignment.strategy: range, max.poll.interval.ms: 8000 } }
timeline:
  - { id: stuck, at: 12s..15s, sleep: m/2, for: 20s }              # the first auto-commit was at 11.0 to 11.1 s
  - { after: stuck, delay: 19s, commit: m/2, gets: CommitFailedException }     # runs when the sleep ends, before the next poll
expect:
  - elapsed(stuck, members(m) == 2) between 7.8s and 8.3s
  - elapsed(stuck, generation(m) == 2) between 7.8s and 11.6s      # the others hear at their next heartbeat, 0 to 3.1 s, one step of 0.1 s
  - elapsed(stuck, generation(m) == 3) between 19.9s and 23.6s     # likewise, after the newcomer's join
  - callbacks(m/2, lost) == 1
  - generation(m) == 3
  - reason(m, 2) == leave
  - reason(m, 3) == join
  - gap(m, t-2) between 7.8s and 12s after stuck
  - redelivered(m) between 30 and 300                              # two partitions, 67/s, since the last auto-commit 0.9 to 4 s ago
  - assignment(m) == [[t-0, t-1], [t-2, t-3], [t-4, t-5]]
