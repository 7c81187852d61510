# yaml-language-server: $schema=../scenario.schema.json
name: a cooperative group grows from one member to four, loses one politely and one by a crash
about: |
  A join needs two rounds: round 1 takes away what must move, round 2 hands it out one whole heartbeat interval (3 s) later; what stays never pauses. A polite leave
  and a crash need one round, for nothing has to be revoked.
kafka: "4.3"
duration: 110s
settle: 0s                                             # or the crashed member would be started again
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, process.poll: 100ms, config: { partition.assignment.strategy: cooperative-sticky } }
timeline:
  - { id: join2, at: 6s, join: m }
  - { id: first2, wait: generation(m) == 2 }
  - wait: generation(m) == 3
  - wait: 1s
  - expect:
      - assignment(m) == [[t-0, t-1, t-2], [t-3, t-4, t-5]]
      - redelivered(m) <= 60                           # handed out between the commit at join prepare and the revocation
  - { id: join3, after: join2, delay: 9s..11s, join: m }
  - { id: first3, wait: generation(m) == 4 }
  - wait: generation(m) == 5
  - { id: join4, after: join3, delay: 9s..11s, join: m }
  - { id: first4, wait: generation(m) == 6 }
  - wait: generation(m) == 7
  - wait: 1s
  - expect:
      - count(assignment(m/4)) == 1                    # from whom follows hash order of the member ids
      - callbacks(m/1, lost) == 0
  - { id: close, after: join4, delay: 9s..11s, leave: m/2 }
  - { id: kill, after: close, delay: 8s, crash: m/4 }
expect:
  - time(generation(m) == 1) - time(state(m) == PreparingRebalance) between 3s and 3.1s
  - elapsed(join2, generation(m) == 2) < 3.7s          # the old members' next heartbeat (0 to 3.1 s) and one step
  - elapsed(first2, generation(m) == 3) between 3s and 3.6s        # whoever keeps its partitions hears of round 2 one interval after round 1's reply
  - elapsed(first3, generation(m) == 5) between 3s and 3.6s
  - elapsed(first4, generation(m) == 7) between 3s and 3.6s
  - elapsed(close, generation(m) == 8) < 3.7s
  - elapsed(kill, members(m) == 2) between 41.8s and 45.3s         # session 45 s minus age of the last heartbeat
  - elapsed(kill, generation(m) == 9) between 41.8s and 48.8s
  - rebalance_pause(m, t-3, 3) between 2.8s and 3.9s   # the pause of a moving partition
  - reason(m, 2) == join
  - reason(m, 3) == rejoin
  - reason(m, 8) == leave
  - reason(m, 9) == expired
  - generation(m) == 9
  - count(assignment(m/1)) == 3
  - count(assignment(m/3)) == 3
