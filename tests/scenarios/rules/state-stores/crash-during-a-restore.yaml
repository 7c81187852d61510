name: a restore continues at its last checkpoint after a crash, but starts again with transactions
duration: 45s
topics: { in: {}, out: {}, pipe-changelog: { preload: { records: 50000, batch: 500 } } }
pipelines:
  pipe:
    from: [in]
    to: out
    state.store: { restore.process: 200us }
    config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline:
  - wait: restored_records(pipe) >= 38000
  - { id: dies, crash: pipe, for: 1s }
variants:
  at-least-once: {}
  transactional: { pipelines.pipe.delivery: transactional }
expect:
  - at-least-once: [restored_records(pipe) between 50000 and 62000, wiped_stores(pipe) == 0]
  - transactional: [restored_records(pipe) >= 88000, wiped_stores(pipe) == 1]
  - restoring_tasks(pipe) == 0
