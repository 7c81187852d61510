# yaml-language-server: $schema=../scenario.schema.json
name: a rolling restart loses nothing with acks=all, and leaves the leaders where the last stop put them
about: |
  Brokers 1, 2 and 3 are stopped cleanly one after the other, each when all ISRs are full. At each stop its partitions go to the first of the others in assignment order,
  so the first broker restarted ends up with most leaders and the last one with none. A preferred election brings them home. No application sees an error.
kafka: "4.3"
duration: 78s
cluster:
  controllers: 1
  config: { auto.leader.rebalance.enable: false }  # the recorded cluster was younger than the 300 s of that task
  host: { start: 1.5s..7s }                        # JVM start on the recording's machine
topics:
  t1: { assignment: [[1, 2, 3]] }
  t2: { assignment: [[1, 2, 3]] }
  t3: { assignment: [[1, 2, 3]] }
  s: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [3, 2, 1]] }
producers:
  acks1: { topic: t1, rate: 40/s, value.size: 16B, config: { acks: 1 } }
  acksall: { topic: t2, rate: 40/s, value.size: 16B, config: { acks: all } }
  plain: { topic: t3, rate: 40/s, value.size: 16B, config: { acks: all, enable.idempotence: false } }
  keyed: { topic: s, rate: 40/s, value.size: 16B, key: sequence(60), config: { acks: all } }
timeline:
  - { id: stop1, at: 4s..6s, restart: broker 1, down: 0.5s }
  - { id: granted1, wait: fenced(broker 1) }
  - { wait: under_replicated() == 0 }
  - wait: 2s
  - expect:
      - leader(s) == [2, 2, 3, 3, 2, 3]
      - leader(t1-0) == 2
  - { id: stop2, restart: broker 2, down: 0.5s }
  - { id: granted2, wait: fenced(broker 2) }
  - { wait: under_replicated() == 0 }
  - wait: 2s
  - expect:
      - leader(s) == [1, 3, 3, 3, 1, 3]
      - leader(t1-0) == 1
  - { id: stop3, restart: broker 3, down: 0.5s }
  - { id: granted3, wait: fenced(broker 3) }
  - { wait: under_replicated() == 0 }
  - wait: 2s
  - expect:
      - leader(s) == [1, 2, 1, 1, 1, 2]
      - leader(t1-0) == 1
      - leader_epoch(s) == [2, 2, 1, 2, 1, 1]
  - { id: home, elect: [t1, t2, t3, s], type: preferred }
expect:
  - elapsed(stop1, leader(t1-0) == 2) < 0.15s                       # the first heartbeat after the signal moves the leaders
  - elapsed(stop2, leader(t1-0) == 1) < 0.15s
  - elapsed(stop3, leader(s-1) == 2) < 0.15s
  - elapsed(stop1, fenced(broker 1)) between 0.05s and 4.4s         # granted by the third heartbeat (2.1 s), seldom by the second or fourth
  - elapsed(stop2, fenced(broker 2)) between 0.05s and 4.4s
  - elapsed(stop3, fenced(broker 3)) between 0.05s and 4.4s
  - elapsed(granted1, not fenced(broker 1)) between 8.9s and 13.3s  # 9 s, the next of its attempts 2 s apart, the next heartbeats (2 s)
  - elapsed(granted2, not fenced(broker 2)) between 8.9s and 13.3s
  - elapsed(granted3, not fenced(broker 3)) between 8.9s and 13.3s
  - leader(s) == [1, 2, 3, 1, 2, 3]
  - leader_epoch(s) == [2, 2, 2, 2, 2, 2]                           # each has moved twice
  - leader_epoch(t1-0) == 2                                         # to 2 at the first stop, back to 1 at the second; the third and the election find it at home
  - failed() == 0
  - lost(acksall) == 0
  - lost(plain) == 0
  - lost(keyed) == 0
  - lost(acks1) <= 5                                                # 0 or 1 in these recordings, and 3 to 5 in those of tests/reality/warm/restart-and-election.yaml
  - errors(acks1, NOT_LEADER_OR_FOLLOWER) >= 2
  - errors(acksall, NOT_LEADER_OR_FOLLOWER) >= 2
  - gap(acks1) < 0.5s
  - gap(acksall) < 2.6s                                             # a follower's first fetch from the new leader: at once, when its parked fetch ends (0.5 s), after a back-off of 1 s, seldom two
  - gap(plain) < 2.6s
  - gap(keyed) < 2.6s
  - duplicated(acks1) == 0
  - duplicated(plain) <= 2                                          # the parked request of each change
  - reordered(acks1) <= 10                                          # requests in flight at each change (5 at most), stored in reverse
  - reordered(plain) <= 10
  - duplicated(acksall) == 0
  - reordered(acksall) == 0
  - duplicated(keyed) == 0
  - reordered(keyed) == 0
  - identical(t1-0)
  - identical(s-2)
  # not said: how often a new process is refused
