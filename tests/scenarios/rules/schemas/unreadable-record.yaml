name: the reactions of a consumer to a record that it cannot deserialize
duration: 20s
settle: 10s
topics: { t: { schemas: { 2: remove required } }, dlt: {} }
producers:
  old: { topic: t, rate: 100/s, count: 30 }
  new: { topic: t, rate: 100/s, count: 10, start: 1s, schema: 2 }
  late: { topic: t, rate: 100/s, count: 5, start: 2s }
consumers:
  g: { topics: [t], start: 3s, config: { auto.offset.reset: earliest } }
variants:
  closes: {}
  retries: { consumers.g.on.error: retry }
  retries-kip848: { consumers.g.on.error: retry, consumers.g.config.group.protocol: consumer }
  skips: { consumers.g.on.failure: { fail: unreadable, then: skip } }
  dead-letters: { consumers.g.on.failure: { fail: unreadable, then: dead_letter(dlt) } }
  upgraded: { consumers.g.schema: 2 }
expect:
  - closes: ["processed(g) == 30", "committed(g, t-0) == 30", "exceptions(g) == 1", "unreadable_offset(g, t-0) == 30"]
  - retries: ["processed(g) == 30", "committed(g, t-0) == 30", "exceptions(g) > 50", "redelivered(g) == 0"]
  - retries-kip848: ["processed(g) == 30", "committed(g, t-0) == 30", "exceptions(g) > 50"]
  - skips: ["processed(g) == 35", "given_up(g) == 10", "committed(g, t-0) == 45"]
  - dead-letters: ["processed(g) == 35", "log_end(dlt-0) == 10"]
  - upgraded: ["processed(g) == 45", "exceptions(g) == 0"]
