name: A topic that is created again begins at offset 0 and epoch 0, and its group begins without offsets
duration: 60s
cluster: { config: { auto.create.topics.enable: false } }
topics:
  t: { assignment: [[1, 2, 3], [2, 3, 1]], preload: { records: 10 } }
producers:
  p: { topic: t, rate: 20/s, key: uniform(20) }
consumers:
  g: { topics: [t], members: 2, commit: async, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 2s, restart: broker 1 }
  - { id: deletion, at: 25s, delete_topic: t, gets: ok }
  - { delete_topic: t, gets: UNKNOWN_TOPIC_OR_PARTITION }
  - { id: creation, at: 40s, create_topic: t, assignment: [[3, 1], [1, 2], [2, 3]], gets: ok }
variants:
  classic: {}
  consumer: { consumers.g.config: { group.protocol: consumer } }
  librdkafka: { consumers.g.client: librdkafka, producers.p.client: librdkafka }
  quorum: { cluster.controllers: 3 }
  combined: { cluster.controllers: 3, cluster.combined: true }
  zk: { kafka: "3.9", cluster.zookeeper: 3 }
expect:
  - leader(t-0) == none at creation
  - log_end(t-0 on broker 2) == none at creation
  - committed(g, t-0) == none at creation
  - leader_epoch(t-0) == 0
  - log_end(t-0) > 0
  - removed(p) between 490 and 510
  - lost() == 0
  - redelivered(g) == 0
  - unread(g) == 0
  - skipped(g) == 0
  - rebalance_pause(g) < 6s
