name: a producer encrypts for all brokers on one thread
duration: 1s
settle: 0s
topics: { t: { assignment: [[1], [2], [3]] } }
producers: { p: { topic: t, rate: max, value.size: 10KB, config: { batch.size: 500000, security.protocol: ssl } } }
expect:
  - produce_mb_per_s() between 400 and 460
  - bottleneck() == network_thread
  - network_threads_busy(broker 1) < 20%
