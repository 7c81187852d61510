name: A consumer processes a duplicate in the log again, with or without workers
start: warm
duration: 10s
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 5/s, config: { acks: 1 } } }
consumers: { plain: { topics: [orders] }, threads: { topics: [orders], workers: 1 } }
timeline: [{ at: 5s, drop: Produce response, to: shop, count: 1 }]
expect:
  - duplicated(shop) == 1
  - redelivered(plain) == 0
  - processed_again(plain) == 1
  - processed_again(threads) == 1
