# With acks=0 the producer is done at once. The run must still wait for the requests in the network.
name: a run waits for requests with acks=0
duration: 1s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, config: { acks: 0 } } }
timeline:
  - { at: 500ms, degrade: p, latency: 300ms }
expect:
  - sent(p) == 10
  - lost(p) == 0
