# yaml-language-server: $schema=../scenario.schema.json
name: Cancelling a reassignment raises the leader epoch
about: |
  While the new replica is frozen, the partition has all three replicas. The cancellation removes the new one again, and
  each removal of a replica raises the leader epoch.
settle: 0s
cluster: { brokers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  ra: { assignment: [[2, 1]], preload: { records: 20 } }
timeline:
  - { at: 1s..4s, freeze: broker 3 }
  - { reassign: ra-0, to: [2, 3], gets: ok }
  - wait: 1s
  - expect:
      - replicas(ra-0) == [2, 3, 1]
      - adding(ra-0) == [3]
      - removing(ra-0) == [1]
      - isr(ra-0) == [1, 2]
      - leader(ra-0) == 2
      - leader_epoch(ra-0) == 0
  - { reassign: ra-0, cancel: true, gets: ok }
  - expect:
      - replicas(ra-0) == [2, 1]
      - adding(ra-0) == []
      - removing(ra-0) == []
      - leader(ra-0) == 2
      - leader_epoch(ra-0) == 1
  - { reassign: ra-0, cancel: true, gets: NO_REASSIGNMENT_IN_PROGRESS }
  - { reassign: ra-0, to: [2, 9], gets: INVALID_REPLICA_ASSIGNMENT }
expect:
  - leader_epoch(ra-0) == 1
  - isr(ra-0) == [1, 2]
  - partition_epoch(ra-0) == 2
