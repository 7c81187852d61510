# fix: consumers.billing.process=1250us | sometimes | at most 5
name: A traffic peak overloads a consumer
duration: 50s
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 100/s } }
consumers: { billing: { topics: [orders], process: 5ms, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 20s, rate: shop, to: 300/s, for: 10s }
