# CreateTime is told when the topic is known (KafkaProducer.doSend adds the wait for metadata).
name: a record that waited for its topic
duration: 10s
topics: { u: {} }
producers:
  p: { topic: t, rate: 100/s }
timeline:
  - { at: 5s, create_topic: t }
expect:
  - offset_at(t-0, 4s) == 0
