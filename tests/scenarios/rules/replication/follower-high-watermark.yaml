name: only 2.4 and 2.5 send a new high watermark to a waiting follower
# R2.13, KAFKA-9952.
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, config: { acks: all } } }
timeline:
  - { id: write, at: 1s, send: p, values: [a], gets: ok }
  - { wait: 1s }
variants:
  before: { kafka: "2.3" }
  sends: { kafka: "2.4" }
  after: { kafka: "2.6" }
expect:
  - before: ["elapsed(write, high_watermark(t-0 on broker 2) == 1) > 490ms"]
  - sends: ["elapsed(write, high_watermark(t-0 on broker 2) == 1) < 50ms"]
  - after: ["elapsed(write, high_watermark(t-0 on broker 2) == 1) > 490ms"]
