# yaml-language-server: $schema=../scenario.schema.json
name: Replacing a replica takes two changes of the partition
about: |
  The first change adds the new replica and keeps the leader and its epoch. The second follows when broker 3 has caught
  up. It removes a replica, so the leader epoch rises.
settle: 0s
cluster: { brokers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  ra: { assignment: [[1, 2]], preload: { records: 20 } }
timeline:
  - { at: 1s..4s, reassign: ra-0, to: [2, 3], gets: ok }
  - wait: adding(ra-0) == []
    within: 10s
  - wait: 1s
expect:
  - replicas(ra-0) == [2, 3, 1] ever
  - adding(ra-0) == [3] ever
  - removing(ra-0) == [1] ever
  - replicas(ra-0) == [2, 3]
  - isr(ra-0) == [2, 3]
  - leader(ra-0) == 2
  - leader_epoch(ra-0) == 1
  - partition_epoch(ra-0) == 2
  - adding(ra-0) == []
  - removing(ra-0) == []
  - log_end(ra-0 on broker 3) == 20
