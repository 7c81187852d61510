# yaml-language-server: $schema=../scenario.schema.json
name: a cooperative member that stopped polling for too long costs three generations, one to leave and two to return
about: |
  LeaveGroup 8 s after the last poll: its partitions are free, one round is enough (generation 2). Its return takes two: round 1 takes partitions away from the
  others (3), round 2 hands them out one heartbeat interval later (4). Its late commit fails on the client.
kafka: "4.3"
duration: 46s
settle: 0s
topics:
  t: { partitions: 6 }
producers:
  load: { topic: t, rate: 200/s, burst: 30, partition: round_robin }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, process.poll: 100ms, config: { partition.assignment.strategy: cooperative-sticky, max.poll.interval.ms: 8000 } }
timeline:
  - { id: stuck, at: 12s..15s, sleep: m/2, for: 20s }
  - { after: stuck, delay: 19s, commit: m/2, gets: CommitFailedException }
  - { id: back, wait: generation(m) == 3 }
expect:
  - elapsed(stuck, members(m) == 2) between 7.8s and 8.3s
  - elapsed(stuck, generation(m) == 2) between 7.8s and 11.6s
  - elapsed(stuck, generation(m) == 3) between 19.9s and 23.6s
  - elapsed(back, generation(m) == 4) between 3s and 3.6s          # one whole heartbeat interval
  - callbacks(m/2, lost) == 1
  - generation(m) in [4, 5]                                      # 5: a member was busy and missed the second round, as in 2 of 48 real groups
  - reason(m, 2) == leave
  - reason(m, 3) == join
  - reason(m, 4) == rejoin
  - count(assignment(m/1)) == 2
  - count(assignment(m/2)) == 2
  - count(assignment(m/3)) == 2
  - redelivered(m) between 30 and 350                              # of the kick 0.9 to 4 s of 67/s; of the two partitions that move back a few each
