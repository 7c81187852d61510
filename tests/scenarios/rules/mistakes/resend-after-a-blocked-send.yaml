name: the wait for a result begins when send() returns
duration: 20s
cluster: { brokers: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 1/s, count: 1, start: 2s, resend.after: 2s } }
timeline:
  - { at: 1s, hold: Metadata response, for: 8s }
expect:
  - blocked(p, max) > 6s
  - sent(p) == 1
