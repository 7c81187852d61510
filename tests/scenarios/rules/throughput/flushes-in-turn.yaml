name: the flushes of the leader and of its followers are the bottleneck together, although no disk is saturated
# warning: real
duration: 3s
settle: 0s
topics: { t: { assignment: [[1, 2, 3]], config: { flush.messages: 1 } } }
producers: { p: { topic: t, rate: 20000/s, value.size: 1KB } }
variants:
  near: {}
  far: { cluster.network.clients: 100ms }
expect:
  - near: [bottleneck() == disk, disk_busy(broker 1) < 60%]
  - far: bottleneck() == requests_in_flight
