name: before KIP-126 a batch that is too large fails
# P-23.
duration: 2s
topics: { t: { config: { max.message.bytes: 1000 } } }
producers:
  p: { topic: t, rate: 100/s, count: 2, start: 1s, value.size: 600B, config: { linger.ms: 100 } }
variants:
  older: { kafka: 0.10 }
  newer: { kafka: 0.11 }
expect:
  - older: exceptions(p, RecordTooLargeException) == 2
  - newer: acked(p) == 2
