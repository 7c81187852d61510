name: only a transitive mode protects a new consumer that reads the oldest records
duration: 20s
registry: { compatibility: BACKWARD }
topics: { t: { schemas: { 2: add optional, 3: make required } } }
producers: { p: { topic: t, rate: 10/s } }
consumers:
  g: { topics: [t], start: 12s, schema: 3, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 4s, restart: p, schema: 2 }
  - { at: 8s, restart: p, schema: 3 }
variants:
  latest: {}
  transitive: { registry.compatibility: BACKWARD_TRANSITIVE }
  from-the-end: { consumers.g.config.auto.offset.reset: latest }
expect:
  - latest: ["latest_schema(t) == 3", "failed(p) == 0", "unreadable_offset(g, t-0) == 0", "processed(g) == 0"]
  - transitive: ["latest_schema(t) == 2", "exceptions(p, SerializationException) > 100"]
  - from-the-end: ["exceptions(g) == 0", "processed(g) > 0"]
  - schema_version(p) == 3
  - schema_version(g/1) == 3
