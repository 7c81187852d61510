# yaml-language-server: $schema=../scenario.schema.json
name: a cooperative group whose coordinator moves during a join phase reads on throughout
about: |
  The parked JoinGroups come back with NOT_COORDINATOR and are sent to the new coordinator; meanwhile everybody keeps reading. Round 1 ends when m/2 polls, round 2 one
  heartbeat interval later; the giver's records since its first JoinGroup come again.
kafka: "4.3"
duration: 42s
settle: 0s
cluster: { brokers: 3, config: { offsets.topic.num.partitions: 4, auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3], [1, 2, 3], [2, 1, 3]] }                    # broker 3 leads no data
  __consumer_offsets: { assignment: [[3, 1, 2], [3, 1, 2], [3, 1, 2], [3, 1, 2]] }                         # and coordinates
producers:
  load: { topic: t, rate: 100/s, burst: 12, partition: round_robin, config: { acks: all } }
# start: 0s, because the recorded members started together in one process
consumers:
  m: { topics: [t], start: 0s, members: 3, process.poll: 100ms, config: { partition.assignment.strategy: cooperative-sticky } }
timeline:
  - { id: t0, at: 14s..17s, sleep: m/2, for: 12s }     # holds the join phase open
  - { after: t0, delay: 1s, join: m }                  # m/4
  - after: t0
    delay: 4.24s                                       # every member has heartbeated since
    expect:
      - state(m) == PreparingRebalance
      - members(m) == 4
  - { id: moved, reassign: __consumer_offsets-1, to: [1, 3, 2] }   # group m lives in partition 1 of 4
  - { elect: __consumer_offsets-1, type: preferred }
  - wait: leader(__consumer_offsets-1) == 1
    within: 1s
  - wait: 2s
  - expect:
      - state(m) == PreparingRebalance
      - assignment(m/1) == [t-0, t-3]
      - assignment(m/3) == [t-2, t-5]
  - { id: round1, wait: generation(m) == 2 }
expect:
  - elapsed(t0, generation(m) == 2) between 11.9s and 12.5s
  - elapsed(round1, generation(m) == 3) between 3s and 3.7s
  - generation(m) == 3
  - members(m) == 4
  - count(assignment(m/4)) == 1
  - callbacks(m/1, lost) == 0
  - any:                                               # 17 records/s of the moving partition
      - redelivered(m) between 115 and 210             # given by m/1 or m/3: since their first rejoin, 1 to 4.2 s after the sleep began
      - redelivered(m) <= 15                           # given by m/2, which rejoined last
