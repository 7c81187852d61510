# L-47. The real library received the record of topic b at 61.3 s.
name: A member with partitions finds another topic at its next periodic refresh, and the Java client at once
duration: 70s
producers: { app: { topics: [a, b] } }
consumers:
  periodic:
    topics: [a, b]
    client: librdkafka
    config: { auto.offset.reset: earliest, topic.metadata.refresh.interval.ms: 60000 }
  java: { topics: [a, b], config: { auto.offset.reset: earliest, allow.auto.create.topics: false } }
timeline:
  - { at: 10s, send: app, topic: a, records: 1 }
  - { at: 25s, send: app, topic: b, records: 1 }
expect:
  - time(delivered(periodic) == 1) < 17s
  - time(delivered(periodic) == 2) between 60s and 64s
  - time(delivered(java) == 2) < 31s
