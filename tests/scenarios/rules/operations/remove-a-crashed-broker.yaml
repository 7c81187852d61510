name: Removing a crashed broker moves its leadership at once, and it does not delay a later shutdown
duration: 30s
topics:
  t: { assignment: [[1, 2, 3]] }
timeline:
  - { at: 1s, crash: broker 1, for: 10s }
  - { id: removal, at: 1.1s, remove_broker: 1, gets: ok }
  - { remove_broker: 1, gets: BROKER_ID_NOT_REGISTERED }
  - { reassign: t, to: [1, 2], gets: INVALID_REPLICA_ASSIGNMENT }
  - { reassign: t, to: [2, 3], gets: ok }
  - { id: stop, shutdown: broker 3 }
expect:
  - elapsed(removal, leader(t-0) == 2) < 1s
  - elapsed(stop, not alive(broker 3)) < 6s
  - replicas(t-0) == [2, 3]
  - not alive(broker 1)
