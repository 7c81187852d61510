name: records that another member has finished are processed
start: warm
duration: 60s
topics: { jobs: { partitions: 2 } }
producers: { web: { topic: jobs, rate: 10/s, partition: round_robin, count: 100 } }
consumers: { pool: { topics: [jobs], process: 500ms, workers: { threads: 2, order: partition }, commit: sync } }
timeline:
  - { at: 10s, join: pool }
  - { at: 15s, crash: pool/1, for: 3s }
expect:
  - processed(pool) - processed_again(pool) == 100
  - never_processed(pool) == 0
