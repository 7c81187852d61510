# fix: producers.web.key=uniform(1000) | sometimes | at most 4
# fix: producers.web.partition=round_robin | sometimes | at most 4
name: Four workers, and only one is busy
duration: 2min
topics: { jobs: { partitions: 4 } }
producers:
  web: { topic: jobs, rate: 1/s, value.size: 8B }
consumers:
  workers: { topics: [jobs], members: 4, process: 2s, commit: sync, config: { max.poll.records: 1, auto.offset.reset: earliest } }
