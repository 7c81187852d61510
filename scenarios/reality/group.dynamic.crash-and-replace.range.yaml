# yaml-language-server: $schema=../scenario.schema.json
name: replacing a crashed dynamic member at once stops the whole eager group until the dead member's session ends
about: |
  The newcomer opens a join phase, the survivors revoke at their heartbeat and rejoin, and everybody waits for the dead member, which still counts. Members
  heartbeat in step, so the survivors' stop is the session (10 s) minus one or two heartbeat intervals after the dead member's last one.
kafka: "4.3"
duration: 34s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, process.poll: 100ms, config: { partition.assignment.strategy: range, session.timeout.ms: 10000 } }
timeline:
  - { id: kill, at: 12s..15s, crash: m/3 }
  - { after: kill, delay: 1.8s..2s, join: m }          # m/4
  - after: kill
    delay: 6.7s
    expect:
      - state(m) == PreparingRebalance
      - members(m) == 4                                # the dead one included
      - assignment(m/1) == []
      - assignment(m/2) == []
expect:
  - elapsed(kill, generation(m) == 2) between 6.8s and 10.2s       # session minus age of the last heartbeat (0 to 3.1 s)
  - any:
      - rebalance_pause(m, t-0) between 6.4s and 7.4s              # 10 s - 3.03 s, a step of 0.1 s, 0.1 s of drift per beat
      - rebalance_pause(m, t-0) between 3.3s and 4.6s              # 10 s - 6.06 s: the beat at 3.03 s came before the newcomer
      - rebalance_pause(m, t-0) between 5.8s and 6.1s              # the auto-commit at 11 s counts as a heartbeat: six real members that committed were removed 9.2 to 10.0 s after the kill
  - generation(m) == 2
  - rebalances(m) == 1
  - reason(m, 2) == join
  - assignment(m/1) == [t-0, t-1]
  - assignment(m/2) == [t-2, t-3]
  - assignment(m/4) == [t-4, t-5]
  - redelivered(m) between 30 and 300                              # two partitions, 67/s since a commit 0.9 to 4 s before the kill
  - skipped(m) == 0 after kill
