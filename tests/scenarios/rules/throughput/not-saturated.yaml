name: write-back, a stalled broker and a producer that keeps up are no bottleneck
duration: 20s
cluster: { disk: { throughput: 2MB/s, writeback: 5s } }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 200/s, value.size: 10KB, config: { batch.size: 100000 } } }
variants:
  write-back: {}
  one-in-flight: { producers.p.config.max.in.flight.requests.per.connection: 1, cluster.network.clients: 10ms }
  frozen: { timeline: [{ at: 2s, freeze: broker 2, for: 6s }] }
expect:
  - bottleneck() == none
