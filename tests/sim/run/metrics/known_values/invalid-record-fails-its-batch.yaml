name: invalid records fail with their own exception, and the rest of their batch with a KafkaException
topics: { t: {}, c: { config: { cleanup.policy: compact } } }
producers:
  one: { topic: t, config: { linger.ms: 0 } }
  two: { topic: t, config: { linger.ms: 0 } }
  keyless: { topic: c, config: { linger.ms: 0 } }
timeline:
  - { send: one, batches: [[[k, a, +2h], [k, b], [k, c]]], gets: InvalidTimestampException }
  - { send: two, batches: [[[k, a, +2h], [k, b], [k, c, +2h]]] }
  - { send: keyless, batches: [[[k, a], [null, b], [k, c]]] }
expect:
  - exceptions(one, InvalidTimestampException) == 1
  - exceptions(one, KafkaException) == 2
  - exceptions(two, InvalidRecordException) == 2      # with several invalid records the client cannot tell the reason
  - exceptions(two, KafkaException) == 1
  - exceptions(keyless, InvalidRecordException) == 1
  - exceptions(keyless, KafkaException) == 2
  - log_end(t-0) == 0
