# A transaction that ends by the clock takes the records that were sent in it along.
name: transactions by time
duration: 10s
topics: { t: {} }
producers:
  p: { topic: t, rate: 1000/s, transaction: { every: 50ms }, config: { transactional.id: a, linger.ms: 20 } }
expect:
  - latency(p, p50) < 12ms
  - sent(p) == 10000
