name: The records of a new input topic are not duplicates of the deleted ones at the same offsets
duration: 30s
topics: { in: {}, out: {} }
producers:
  p: { topic: in, rate: 10/s }
pipelines:
  copy: { from: [in], to: out, consumer.config: { auto.offset.reset: earliest } }
timeline:
  - { at: 10s, delete_topic: in }
expect:
  - effects(copy, twice) == 0
