name: without transactions, a commit writes a checkpoint after more than 10,000 changelog offsets
duration: 30s
topics: { in: { preload: { records: 12000, batch: 500, key: sequence(20) } }, out: {} }
pipelines:
  pipe:
    from: [in]
    to: out
    start: 0s
    state.store: {}
    config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline: [{ at: 15s, crash: pipe, for: 1s }]
variants:
  crash: {}
  in-memory: { pipelines.pipe.state.store.persistent: false }
  clean: { timeline: [{ at: 15s, restart: pipe }] }
expect:
  - crash: restored_records(pipe) == 1500  # the checkpoint follows the 21st poll of 500 records
  - in-memory: restored_records(pipe) == 12000
  - clean: restored_records(pipe) == 0
  - wiped_stores(pipe) == 0
  - overcounted(pipe) == 0
  - undercounted(pipe) == 0
