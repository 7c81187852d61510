# KafkaRaftClient flushes the log on the thread that answers fetches, and an idle leader writes a record every 500 ms.
name: the standbys replace a leader whose fsync takes longer than their fetch timeout
duration: 20s
cluster: { controllers: 3 }
topics: { t: {} }
timeline:
  - { id: slow, at: 2s, slow_disk: controller 101, fsync: +3s, for: 17s }
variants:
  above-the-timeout: {}
  below-the-timeout: { timeline.slow.fsync: +1s }
expect:
  - above-the-timeout: ["controller() in [102, 103] at 18s"]
  - below-the-timeout: [controller_changes() == 0]
