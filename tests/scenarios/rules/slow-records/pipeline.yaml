name: a slow record in a pipeline can exceed transaction.timeout.ms
duration: 60s
topics:
  in: { preload: { records: 100 } }
  out: {}
pipelines:
  pipe:
    from: [in]
    to: out
    instances: 2
    delivery: transactional
    transaction: { every: 10 records }
    slow.records: { offsets: { in-0: 35 }, times: 1, process: 4s }
    config: { auto.offset.reset: earliest, transaction.timeout.ms: 10000 }
variants:
  in-time: {}
  too-slow: { pipelines.pipe.slow.records.process: 25s }
expect:
  - effects(pipe, once) == 100
  - in-time: processed_again(pipe-group) == 0
  - too-slow: processed_again(pipe-group) == 10  # the transaction with the slow record
