name: in Kafka 4.0.0 a producer cannot continue after a transaction timeout
# R4.16. The coordinator of 4.0.0 raises the epoch twice, so the abort does not look like a retry (KAFKA-19367).
topics: { t: {} }
producers:
  p: { topic: t, config: { transactional.id: p, transaction.timeout.ms: 1000 } }
timeline:
  - { at: 1s, begin: p }
  - { send: p, values: [a], gets: ok }
  - { at: 14s, abort: p }
variants:
  older: { kafka: 4.0.0 }
  newer: { kafka: 4.0.1 }
expect:
  - older: exceptions(p, ProducerFencedException) == 1
  - newer: exceptions(p) == 0
