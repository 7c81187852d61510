name: a consumer that starts while the registry is down loses nothing if it polls again
duration: 40s
topics: { t: { partitions: 2, schemas: {} } }
producers: { p: { topic: t, rate: 10/s, partition: round_robin } }
consumers:
  g: { topics: [t], start: 6s, on.error: retry, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 5s, crash: registry, for: 25s }
  - { at: 29s, expect: processed(g) == 0 }
expect:
  - processed(g) == 400
  - redelivered(g) == 0
  - failed(p) == 0
  - exceptions(g, RecordDeserializationException) >= 2
