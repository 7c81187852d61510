name: Each kind of application works without a delay from a warm start on
start: warm
duration: 6s
topics: { t: { partitions: 2 }, out: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, key: sequence(10) } }
consumers: { g: { topics: [t], members: 2 } }
variants:
  share-group: { consumers.g.share: true }
  no-commits: { consumers.g.commit: none }
  work-in-each-poll: { consumers.g.process.poll: 20ms }
  rare-polls: { consumers.g.poll.every: 100ms }
  transactions:
    producers.p: { transaction: { every: 2 records }, config: { transactional.id: p } }
    consumers.g.config.isolation.level: read_committed
  pipeline:
    pipelines: { pipe: { from: [t], to: out, instances: 2, delivery: at_least_once } }
    consumers.g.topics: [out]
  state-store:
    pipelines: { pipe: { from: [t], to: out, instances: 2, delivery: exactly_once_v2, state.store: {} } }
    consumers.g.topics: [out]
  fixed-partitions: { consumers.fixed: { assign: [t-0, t-1] } }
  schema-registry: { registry: { compatibility: BACKWARD }, topics.t.schemas: { 2: add optional } }
  mirror: { mirror: { topics: [t] } }
expect:
  - members(g) == 2 at 0s
  - delivered(g) == 120
  - end_to_end(g, max) < 500ms   # a cold group needs more than 3 s
