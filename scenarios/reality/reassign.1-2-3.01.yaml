# yaml-language-server: $schema=../scenario.schema.json
name: Adding a replica does not change the leader epoch
about: |
  The new first replica is the preferred leader at once. Broker 3 stays the leader until a preferred leader election.
settle: 0s
cluster: { brokers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  ra: { assignment: [[3, 2]], preload: { records: 20 } }
timeline:
  - { at: 1s..4s, reassign: ra-0, to: [1, 2, 3], gets: ok }
  - wait: adding(ra-0) == []
    within: 10s
  - wait: 1s
expect:
  - adding(ra-0) == [1] ever
  - removing(ra-0) == [] always
  - replicas(ra-0) == [1, 2, 3]
  - isr(ra-0) == [1, 2, 3]
  - leader(ra-0) == 3
  - leader_epoch(ra-0) == 0
  - partition_epoch(ra-0) == 2
  - log_end(ra-0 on broker 1) == 20
