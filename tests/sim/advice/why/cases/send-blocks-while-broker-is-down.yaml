# why: blocked
# fix: producers.outbox.config.max.block.ms=5000 | other_harm | at most 5
name: send() blocks for a minute
duration: 100s
cluster: { brokers: 1 }
topics: { coupons: {} }
producers:
  outbox: { topic: coupons, rate: 1/s, start: 20s }
timeline:
  - { at: 10s, shutdown: broker 1, for: 80s }
