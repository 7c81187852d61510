# yaml-language-server: $schema=../scenario.schema.json
name: a controlled shutdown moves the leaders at once, and is still followed by nine seconds in which the broker may not come back
about: |
  Broker 1 asks to leave: one controller write takes it out of every ISR and moves what it led to the next replica in assignment order. It may stop when the others have
  seen that, about 2.1 s later. Its new process is refused until 9 s after the last heartbeat of the old one, clean stop or not. Leaders come home only when asked.
kafka: "4.3"
duration: 34s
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
  - { id: term, at: 4s..6s, restart: broker 1, down: 0.5s }
  - { wait: leader(t1-0) == 2 }
  - expect:                   # all in one write
      - leader(s) == [2, 2, 3, 3, 2, 3]
      - leader_epoch(s) == [1, 0, 0, 1, 0, 0]
      - isr(t2-0) == [2, 3]
      - isr(s-1) == [2, 3]
      - not fenced(broker 1)  # it waits for the grant, and answers NOT_LEADER_OR_FOLLOWER
  - { id: granted, wait: fenced(broker 1) }
  - { id: up, wait: not fenced(broker 1) }
  - { wait: under_replicated() == 0 }
  - wait: 2s
  - expect: leader(s) == [2, 2, 3, 3, 2, 3]
  - { id: home, elect: [t1, t2, t3, s], type: preferred }
expect:
  - elapsed(term, leader(t1-0) == 2) < 0.15s
  - any:                                                           # heartbeats at 0, about 0.09 and 2.1 s; the grant waits until the others have reported the metadata of the move
      - elapsed(term, fenced(broker 1)) between 2s and 2.4s
      - elapsed(term, fenced(broker 1)) between 4s and 4.4s        # another heartbeat later, if one of them reported just too late
      - elapsed(term, fenced(broker 1)) between 0.05s and 0.2s     # seldom: both reported between the first two
  - elapsed(granted, not fenced(broker 1)) between 8.9s and 13.3s  # 9 s, the next of its attempts 2 s apart, the next heartbeats (2 s)
  - elapsed(up, under_replicated() == 0) < 0.8s
  - leader(s) == [1, 2, 3, 1, 2, 3]
  - leader_epoch(s) == [2, 0, 0, 2, 0, 0]                          # only where the leader changed, there and back
  - leader_epoch(t1-0) == 2
  - failed() == 0
  - lost(acksall) == 0
  - lost(plain) == 0
  - lost(keyed) == 0
  - lost(acks1) <= 5                                               # 0 or 1 in these recordings, and 3 to 5 in those of tests/reality/warm/restart-and-election.yaml
  - errors(acks1, NOT_LEADER_OR_FOLLOWER) >= 2                     # that is how clients hear of a change
  - errors(acksall, NOT_LEADER_OR_FOLLOWER) >= 2
  - gap(acks1) < 0.5s
  - gap(acksall) < 2.6s                                            # a follower's first fetch from the new leader: at once, when its parked fetch ends (0.5 s), after a back-off of 1 s, seldom two
  - gap(plain) < 2.6s
  - gap(keyed) < 2.6s
  - duplicated(acks1) == 0
  - duplicated(plain) <= 2                                         # the parked request of each change
  - reordered(acks1) <= 10                                         # requests in flight at each change (5 at most), stored in reverse
  - reordered(plain) <= 10
  - duplicated(acksall) == 0
  - reordered(acksall) == 0
  - duplicated(keyed) == 0
  - reordered(keyed) == 0
  - identical(t1-0)
  - identical(s-0)
  # not said: how often the new process is refused (2 or 3 times)
