name: a pipeline whose transactions outlast transaction.timeout.ms
# The coordinator aborts (a look every 10 s) and raises the epoch; the producer hears INVALID_PRODUCER_EPOCH, may abort and go on.
topics: { t: { partitions: 1, preload: { records: 40 } }, out: { partitions: 1 } }
pipelines:
  slow:
    from: t
    to: out
    delivery: transactional
    transaction: { every: 10 records }
    process: 1500ms
    start: 0s
    consumer.config: { auto.offset.reset: earliest, max.poll.records: 10 }
    producer.config: { transaction.timeout.ms: 5000 }
consumers:
  careful: { assign: [out-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline: [ { wait: 60s } ]
duration: 70s
settle: 0s
expect:
  - aborted_reads(careful) == 0
show: [ "exceptions(slow)", "client_state(slow)", "transaction_state(slow)", "transaction_epoch(slow)", "errors(slow)", "alive(slow)" ]
