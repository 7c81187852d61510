name: an aborted transaction wipes the store, and the restore skips its changelog records
duration: 40s
topics: { in: { preload: { records: 100, key: sequence(7) } }, out: {} }
pipelines:
  pipe:
    from: [in]
    to: out
    delivery: transactional
    transaction: { every: 10 records }
    state.store: {}
    slow.records: { offsets: { in-0: 35 }, times: 1, process: 25s }
    config: { auto.offset.reset: earliest, transaction.timeout.ms: 5000, max.poll.interval.ms: 60000 }
    instances: 2
expect:
  - effects(pipe, once) == 100
  - restored_records(pipe) == 30
  - wiped_stores(pipe) == 1
  - overcounted(pipe) == 0
  - undercounted(pipe) == 0
