name: a single combined node restarts with its metadata and its records
duration: 40s
cluster: { brokers: 1, combined: true }
topics: { t: {} }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 1s, create_topic: probe, partitions: 1, gets: ok }
  - { id: halt, at: 5s, crash: controller, for: 2s }
expect:
  - controller() == none at 6s
  - controller() == 1
  - controller_changes() == 1
  - leader(probe-0) == 1
  - lost() == 0
  - failed() == 0
