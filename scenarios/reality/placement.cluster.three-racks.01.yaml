# yaml-language-server: $schema=../scenario.schema.json
name: With one broker in each of three racks, the leaders of a new topic alternate
about: |
  The first three partitions always have three different leaders. With a replication factor of 3, this also holds for
  each further three partitions. The first leader is random.
settle: 0s
cluster: { brokers: 3, racks: [r1, r2, r3], config: { auto.leader.rebalance.enable: false } }
topics:
  p12: { partitions: 12, replication.factor: 3 }
timeline:
  - expect:
      - leads(broker 1) == 4
      - leads(broker 2) == 4
      - leads(broker 3) == 4
  - { create_topic: p02, partitions: 3, replication.factor: 2, gets: ok }
  - expect:
      - leads(broker 1) == 5
      - leads(broker 2) == 5
      - leads(broker 3) == 5
  - { create_topic: p01, partitions: 3, replication.factor: 1, gets: ok }
  - expect:
      - leads(broker 1) == 6
      - leads(broker 2) == 6
      - leads(broker 3) == 6
expect:
  - leader_epoch(p12) == [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]
  - any:
      - ["replicas(p12-0) == [1, 2, 3]", "replicas(p12-1) == [2, 3, 1]", "replicas(p12-2) == [3, 1, 2]"]
      - ["replicas(p12-0) == [2, 3, 1]", "replicas(p12-1) == [3, 1, 2]", "replicas(p12-2) == [1, 2, 3]"]
      - ["replicas(p12-0) == [3, 1, 2]", "replicas(p12-1) == [1, 2, 3]", "replicas(p12-2) == [2, 3, 1]"]
      - ["replicas(p12-0) == [1, 3, 2]", "replicas(p12-1) == [3, 2, 1]", "replicas(p12-2) == [2, 1, 3]"]
      - ["replicas(p12-0) == [3, 2, 1]", "replicas(p12-1) == [2, 1, 3]", "replicas(p12-2) == [1, 3, 2]"]
      - ["replicas(p12-0) == [2, 1, 3]", "replicas(p12-1) == [1, 3, 2]", "replicas(p12-2) == [3, 2, 1]"]
