name: A healthy group has no rebalance and a flat latency from a warm start on
start: warm
duration: 12s
topics: { t: { partitions: 6 } }
producers: { p: { topic: t, rate: 30/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 3 } }
variants:
  eager: {}
  cooperative: { consumers.g.config.partition.assignment.strategy: CooperativeStickyAssignor }
  consumer-protocol: { consumers.g.config.group.protocol: consumer }
  static: { consumers.g.static: true }
  synchronous-commits: { consumers.g.commit: sync }
  librdkafka: { consumers.g.client: librdkafka, producers.p.client: librdkafka }
  three-controllers: { cluster.controllers: 3 }
  combined: { cluster: { controllers: 3, combined: true } }
  zookeeper-mode: { kafka: "3.9", cluster.zookeeper: 3 }
  old-release: { kafka: "0.11.0" }
  slow-to-form: { cluster.config.group.initial.rebalance.delay.ms: 60000 }
expect:
  - members(g) == 3 at 0s
  - committed(g, t-5) == 0 at 0s
  - rebalances(g) == 0
  - rebalance_pause(g) == 0s
  - errors() == 0
  - delivered(g) == 360
  - latency(p, max) < 10ms       # linger.ms and two round trips
  - end_to_end(g, max) < 10ms
