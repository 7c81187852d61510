name: a batch takes longer than max.poll.interval.ms
duration: 80s
topics:
  jobs: { partitions: 2 }
producers:
  web: { topic: jobs, rate: 4/s, key: uniform(50), stop: 60s }
consumers:
  workers:
    topics: [jobs]
    members: 2
    process: 400ms
    commit: sync
    config: { max.poll.interval.ms: 10000, max.poll.records: 50, auto.offset.reset: earliest }
timeline:
  - { id: slow-db, at: 15s, slow: workers/1, process: 1500ms, for: 20s }
expect:
  - redelivered(workers) == 0
