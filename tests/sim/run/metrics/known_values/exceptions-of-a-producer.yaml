name: two kinds of failure, and their sum
duration: 40s
topics: { t: { replication.factor: 1 } }
producers:
  p: { topic: t, rate: 10/s, config: { delivery.timeout.ms: 5000, request.timeout.ms: 4000 } }
timeline:
  - { at: 10s, crash: leader of t-0, for: 10s }
  - { at: 30s, alter_config: t, set: { max.message.bytes: 50 } }
expect:
  - exceptions(p, TimeoutException) > 0
  - exceptions(p, RecordTooLargeException) > 0
  - exceptions(p) == failed(p)
  - exceptions(p) - exceptions(p, TimeoutException) == exceptions(p, RecordTooLargeException)
