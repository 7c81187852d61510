name: every release delivers each record once to a group that grows
duration: 9s
cluster: { config: { offsets.topic.num.partitions: 3 } }
topics: { t: { partitions: 2 } }
producers:
  p: { topic: t, rate: 10/s }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest, heartbeat.interval.ms: 1000 } }
timeline:
  - { at: 5s, join: g }
variants:
  v0-10-0: { kafka: "0.10.0" }
  v0-10-1: { kafka: "0.10.1" }
  v0-10: { kafka: "0.10" }
  v0-11: { kafka: "0.11" }
  v1-0: { kafka: "1.0" }
  v1-1: { kafka: "1.1" }
  v2-0: { kafka: "2.0" }
  v2-1: { kafka: "2.1" }
  v2-2: { kafka: "2.2" }
  v2-3: { kafka: "2.3" }
  v2-4: { kafka: "2.4" }
  v2-5: { kafka: "2.5" }
  v2-6: { kafka: "2.6" }
  v2-7: { kafka: "2.7" }
  v2-8: { kafka: "2.8" }
  v3-0: { kafka: "3.0" }
  v3-1: { kafka: "3.1" }
  v3-2: { kafka: "3.2" }
  v3-3: { kafka: "3.3" }
  v3-4: { kafka: "3.4" }
  v3-5: { kafka: "3.5" }
  v3-6: { kafka: "3.6" }
  v3-7: { kafka: "3.7" }
  v3-8: { kafka: "3.8" }
  v3-9: { kafka: "3.9" }
  v4-0: { kafka: "4.0" }
  v4-1: { kafka: "4.1" }
  v4-2: { kafka: "4.2" }
  v4-3: { kafka: "4.3" }
  kraft-2-8: { kafka: "2.8", cluster.controllers: 1 }
  kraft-3-0: { kafka: "3.0", cluster.controllers: 1 }
  kraft-3-2: { kafka: "3.2", cluster.controllers: 1 }
expect:
  - acked(p) == 90
  - processed(g) == 90
  - redelivered(g) == 0
  - members(g) == 2
  - identical(t)
