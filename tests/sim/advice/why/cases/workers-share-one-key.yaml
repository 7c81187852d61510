# fix: consumers.billing.process=5ms | sometimes | at most 2
name: A burst for one customer
start: warm
duration: 20s
topics: { orders: {} }
producers:
  shop: { topic: orders, rate: 1000/s, count: 400, key: constant(big) }
consumers:
  billing: { topics: [orders], client: librdkafka, process: 20ms }
