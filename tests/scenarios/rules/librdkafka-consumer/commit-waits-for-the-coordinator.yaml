name: an asynchronous commit of librdkafka waits for the coordinator, for up to session.timeout.ms
# L-34
cluster: { brokers: 2, config: { offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 1 } }
topics:
  t: { assignment: [[1]], preload: { records: 10 } }
  __consumer_offsets: { assignment: [[2]] }
consumers:
  g: { client: librdkafka, assign: [t-0], process: manual, commit: none, start: 0s, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1s, poll: g/1 }
  - { at: 2s, crash: broker 2 }
  - { at: 3s, commit: g/1, async: true, offsets: { t-0: 7 }, gets: _WAIT_COORD }
  - { at: 50s, commit: g/1, async: true, gets: ok }
  - { at: 55s, start: broker 2 }
  - { at: 80s, note: the coordinator is back }
expect:
  - committed(g, t-0) == 1
