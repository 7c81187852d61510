# fix: consumers.billing.on.failure.backoff=10ms | sometimes | at most 1
name: One record fails three times and blocks its partition
start: warm
duration: 10s
topics: { orders: {} }
producers:
  shop: { topic: orders, rate: 20/s }
consumers:
  billing: { topics: [orders], commit: sync, on.failure: { fail.offsets: { orders-0: 20 }, fail.times: 3 } }
