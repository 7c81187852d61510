# yaml-language-server: $schema=../scenario.schema.json
name: A controller that is cut off from the other voters resigns, and the brokers find its successor later
about: |
  The majority elects a new leader after the fetch timeout. The old leader resigns after 3 s without a majority, and
  raises its epoch 1 to 2 s later. Only then do the brokers look for another leader. The end of the network partition
  causes no second election.
duration: 45s
cluster: { brokers: 3, controllers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2]] }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { id: split, at: 10s..12s, cut: controller 101, from: [controller 102, controller 103], for: 15s }
  - { after: split, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  # Up to 0.5 s of the fetch timeout of 2 s has passed. Each split vote adds 1 to 2 s; the range allows for three.
  - elapsed(split, controller() in [102, 103]) between 1.4s and 8.5s
  - elapsed(split, leader(probe-0) in [1, 2, 3]) between 2.5s and 10s   # not before the old leader has resigned
  - controller() in [102, 103]
  - controller_changes() == 1
  - fenced(broker 1) never
  - fenced(broker 2) never
  - fenced(broker 3) never
  - elections(t-0) == 0
  - isr_shrinks(t-0) == 0
  - gap(p) < 1s
  - gap(g) < 1s after split
  - errors(p) == 0
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
