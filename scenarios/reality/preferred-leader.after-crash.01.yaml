# yaml-language-server: $schema=../scenario.schema.json
name: After a crash, the periodic task restores the preferred leaders
about: |
  Broker 1 crashes, and the next replica in each list becomes the leader. When the broker returns, it rejoins the ISRs,
  but no leader changes. The next preferred leader election moves them back. It runs every 5 s here.
settle: 0s
cluster:
  brokers: 3
  config: { leader.imbalance.check.interval.seconds: 5 }
  host: { start: 1.5s..7s }
topics:
  pl: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [1, 2, 3]] }
timeline:
  - { id: kill, at: 4s..9s, crash: broker 1 }
  - wait: fenced(broker 1)
    within: 11s
  - expect:
      - leader(pl) == [2, 2, 3, 3, 2, 2]
  - wait: 2s
  - { start: broker 1 }
  - wait: not fenced(broker 1)
    within: 15s
  - expect:
      - leader(pl) == [2, 2, 3, 3, 2, 2]
  - id: full
    wait: under_replicated() == 0
    within: 10s
  - wait: 5.5s
expect:
  - elapsed(kill, fenced(broker 1)) between 6.9s and 10.2s
  - elapsed(full, leader(pl) == [1, 2, 3, 1, 2, 1]) < 5.2s
  - elections(pl-0) == 2
  - elections(pl-3) == 2
  - elections(pl-5) == 2
  - elections(pl-1) == 0
  - elections(pl-2) == 0
