# yaml-language-server: $schema=../scenario.schema.json
name: A producer gets a tenth more than its quota over half a minute, in bursts
about: |
  The broker measures the rate over eleven samples of 1 s, so the first seconds run at full speed. It then throttles
  the producer for up to some seconds at a time.
duration: 31s
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  p: { topic: t, rate: 200/s, start: 1s, value.size: 1000B, config: { acks: all, linger.ms: 5 } }
timeline:
  - { at: 0s, quota: p, producer_byte_rate: 50000 }
  - at: 4.2s
    expect: log_end(t-0) >= 350
expect:
  - log_end(t-0) between 1500 and 1800
  - gap(p) between 1.5s and 5s
  - failed(p) == 0
  - duplicated(p) == 0
  - throttled(p, max) between 1.5s and 5s
