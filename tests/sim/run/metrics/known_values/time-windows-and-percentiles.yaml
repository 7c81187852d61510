name: a time window selects records, and any percentile can be asked for
duration: 20s
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: t, rate: 100/s, config: { linger.ms: 0 } }
  many: { topic: t, instances: 2, rate: 10/s }
timeline:
  - { id: pause, at: 10s, freeze: followers of t-0, for: 2s }
expect:
  - sent(p) == 500 from 0s to 5s                      # the end is excluded, so adjacent windows add up
  - sent(p) == 500 from 5s to 10s
  - sent(p) == 500 before 5s
  - sent(p) == 500 after 15s
  - sent(p) == 500 from 15s to 1h
  - sent(p) between 499 and 501 from pause to 15s
  - latency(p, max) < 100ms from 1s to 10s
  - latency(p, max) > 1.9s from 10s to 15s
  - leader(t-0) == 1 from 0s to 20s
  - latency(p, p85) < 100ms                           # a tenth of the records waits, evenly from 0 to 2 s
  - latency(p, p95) between 0.9s and 1.1s
  - latency(p, p97.5) between 1.4s and 1.6s
  - latency(p, p999) == latency(p, p99.9)
  - latency(p, p100) == latency(p, max)
  - latency(many, max) >= latency(many/1, max)
  - latency(many, max) >= latency(many/2, max)
