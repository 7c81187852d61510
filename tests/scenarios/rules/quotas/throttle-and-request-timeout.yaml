name: A throttle time above the request timeout causes retries, unless the client follows KIP-219 (R6.4)
duration: 20s
settle: 0s
cluster: { brokers: 1 }
topics: { t: {} }
producers:
  p: { topic: t, rate: 2/s, count: 4, value.size: 150KB, config: { request.timeout.ms: 2000, enable.idempotence: false } }
timeline:
  - { at: 0s, quota: p, producer_byte_rate: 20KB/s }
variants:
  java: {}
  delayed-response: { rules: { throttled_response_is_immediate: false } }
expect:
  - throttled(p, max) > 2s
  - java: [duplicated(p) == 0, log_end(t-0) == 4]
  - delayed-response: [log_end(t-0) > 4]
