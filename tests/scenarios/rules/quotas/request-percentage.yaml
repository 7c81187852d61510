name: A request quota throttles for at most 1 s, and exempts acks=0 (R6.4)
duration: 10s
cluster: { brokers: 1 }
topics: { t: {} }
producers:
  acked: { topic: t, rate: 200/s, config: { linger.ms: 0 } }
  unacked: { topic: t, rate: 200/s, config: { linger.ms: 0, acks: 0 } }
timeline:
  - { at: 1s, quota: default client, request_percentage: 0.05 }
expect:
  - throttled(acked, max) between 100ms and 1s
  - throttled(unacked, max) == 0s
  - failed() == 0
