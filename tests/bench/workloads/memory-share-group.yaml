# A share group. Kafka retains each write of its state until the coordinator prunes the log, by default after 5 min.
name: memory with a share group
duration: 30s
cluster: { config: { share.coordinator.state.topic.prune.interval.ms: 20000 } }
topics: { jobs: { partitions: 6 } }
producers:
  shop: { topic: jobs, rate: 1000/s, key: sequence(100) }
consumers:
  workers: { topics: [jobs], share: true, members: 3 }
