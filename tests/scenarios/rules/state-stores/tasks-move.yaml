name: the counts stay correct while tasks move between instances
duration: 70s
topics: { in: { partitions: 4 }, out: {} }
producers: { web: { topic: in, rate: 30/s, key: uniform(40) } }
pipelines:
  pipe:
    from: [in]
    to: out
    instances: 2
    delivery: transactional
    transaction: { every: 500ms }
    state.store: {}
    config: { auto.offset.reset: earliest, transaction.timeout.ms: 5000 }
timeline:
  - { at: 15s, join: pipe-group }
  - { at: 30s, restart: pipe/1, down: 8s }
  - { at: 50s, freeze: pipe/2, for: 1s }
variants:
  eager: {}
  cooperative: { pipelines.pipe.config.partition.assignment.strategy: cooperative-sticky }
  consumer-protocol: { pipelines.pipe.config.group.protocol: consumer }
  standby: { pipelines.pipe.state.store.num.standby.replicas: 1 }
  at-least-once:
    pipelines.pipe: { from: [in], to: out, instances: 2, state.store: {}, config: { auto.offset.reset: earliest } }
expect:
  - effects(pipe, once) == acked(web)
  - overcounted(pipe) == 0
  - undercounted(pipe) == 0
  - wiped_stores(pipe) == 0
  - eager: restored_records(pipe) > 300
  - standby: restored_records(pipe) < 100 from 25s to 38s  # the instances that start at 15 s and 38 s lack state
