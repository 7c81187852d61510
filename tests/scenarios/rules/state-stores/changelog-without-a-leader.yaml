name: a restore waits for the leader of its changelog partition
duration: 50s
cluster: { brokers: 4 }
topics:
  in: { assignment: [[1, 2, 3]], preload: { records: 20, key: sequence(5) } }
  out: { assignment: [[1, 2, 3]] }
  __consumer_offsets: { assignment: [[1, 2, 3]] }
  pipe-changelog: { assignment: [[4]], preload: { records: 1000, batch: 100 } }
pipelines:
  pipe: { from: [in], to: out, start: 5s, state.store: {}, config: { auto.offset.reset: earliest } }
timeline:
  - { id: outage, at: 2s, crash: broker 4, for: 25s }
expect:
  - restoring_tasks(pipe) == 1 at 26s
  - delivered(pipe-group) == 0 at 26s
  - restore_time(pipe) between 18s and 32s
  - restored_records(pipe) == 1000
  - effects(pipe, once) == 20
  - log_end(pipe-changelog-0) == 1020
