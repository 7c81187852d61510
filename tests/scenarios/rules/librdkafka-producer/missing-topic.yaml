# L-3.
name: records wait for a topic that does not exist yet
duration: 60s
topics: { other: {} }
producers: { p: { topic: t, client: librdkafka, rate: 10/s } }
timeline:
  - { id: create, at: 20s, create_topic: t }
variants:
  in-time: {}
  too-late: { timeline.create.at: 40s }
expect:
  - in-time: acked(p) == 600
  - too-late: exceptions(p, UNKNOWN_TOPIC_OR_PART) between 299 and 311
  - too-late: exceptions(p, _UNKNOWN_TOPIC) between 85 and 115
