# L-15 and L-19.
name: an idempotent producer continues with a new epoch after records have expired
duration: 40s
topics: { t: { assignment: [[1]] } }
producers:
  p: { topic: t, client: librdkafka, rate: 100/s, config: { enable.idempotence: true, message.timeout.ms: 5000 } }
timeline:
  - { at: 5s, crash: broker 1, for: 15s }
expect:
  - exceptions(p, _MSG_TIMED_OUT) between 1000 and 2500
  - exceptions(p) == exceptions(p, _MSG_TIMED_OUT)
  - producer_epoch(p) > 0
  - duplicated(p) == 0
  - reordered(p) == 0
