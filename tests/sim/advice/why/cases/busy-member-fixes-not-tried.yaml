# why: pause
# fix: consumers.workers.slow.records.process=15s | sometimes | at most 15
# fix: consumers.workers.static=true | sometimes | at most 3
# fix: consumers.workers.config.group.protocol=consumer | sometimes | at most 3
name: One busy member holds up a rebalance
duration: 100s
topics: { jobs: { partitions: 4 } }
producers: { api: { topic: jobs, rate: 4/s, partition: round_robin } }
consumers:
  workers: { topics: [jobs], members: 4, slow.records: { offsets: { jobs-0: 15 }, process: 60s }, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 20s, restart: workers/4, down: 2s }
