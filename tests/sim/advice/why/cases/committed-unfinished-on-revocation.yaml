# why: skipped
# fix: consumers.pool.on.revoked=null | sometimes | at most 0
name: the rebalance listener commits what the workers have not finished
start: warm
duration: 60s
topics: { jobs: { partitions: 2 } }
producers: { web: { topic: jobs, rate: 10/s, partition: round_robin, count: 100 } }
consumers:
  pool: { topics: [jobs], process: 500ms, workers: { threads: 2, order: partition }, commit: sync, on.revoked: commit }
timeline:
  - { at: 10s, join: pool }
  - { at: 15s, crash: pool/1, for: 3s }
