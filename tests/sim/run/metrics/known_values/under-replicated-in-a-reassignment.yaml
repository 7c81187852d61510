name: a replica that a reassignment adds does not count for the replication factor
duration: 30s
settle: 0s
cluster: { brokers: 4 }
topics: { t: { assignment: [[1, 2, 3]], preload: { records: 400, value.size: 100KB } } }
timeline:
  - { at: 2s, reassign: t-0, to: [1, 2, 4], throttle: 1MB/s }
  - { id: stop, at: 20s, shutdown: broker 2 }
expect:
  - adding(t-0) == [4] after 3s
  - under_replicated() == 0 before stop
  - not under_replicated(t-0) before stop
  - under_replicated() == 1 after 21s
  - under_replicated(t-0) after 21s
