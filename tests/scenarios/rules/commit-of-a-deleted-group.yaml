name: a member that was removed commits into a group that is deleted
# OffsetCommit v9+: GROUP_ID_NOT_FOUND; the client knows no such answer: KafkaException, its generation stays.
topics: { t: { partitions: 1, preload: { records: 100 } } }
consumers:
  g: { topics: [t], process: manual, config: { enable.auto.commit: false, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 2000, max.poll.records: 10 } }
timeline:
  - { poll: g/1, timeout: 10s }
  - { id: ice, hold: Heartbeat request, from: g/1 }
  - wait: members(g) == 0
  - { delete_group: g, gets: ok }
  - { commit: g/1, offsets: { t-0: 5 }, gets: KafkaException }
  - { wait: 1s }
expect:
  - committed(g, t-0) == none
