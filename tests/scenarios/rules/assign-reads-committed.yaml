name: a consumer with assign() and a group.id begins at its group's committed offset, also without auto commit
# ClassicKafkaConsumer.updateFetchPositions: coordinator != null (group.id is set) -> initWithCommittedOffsetsIfNeeded; enable.auto.commit does not matter.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { linger.ms: 0 } }
consumers:
  other: { topics: [t] }        # so that __consumer_offsets is there
  g: { assign: [t-0], start: manual, config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - { send: p, values: [a, b, c] }
  - { reset_offsets: g, offsets: { t-0: 2 }, gets: ok }
  - { start: g }
  - { wait: 2s }
expect:
  - committed(g, t-0) == 2
  - read(g) == [c]
