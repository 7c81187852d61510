# fix: consumers.status.on.failure.then=retry | sometimes | at most 0
name: A retry topic lets later events of an order overtake
start: warm
duration: 30s
topics: { orders: { partitions: 3 }, orders-retry: { partitions: 3 }, orders-dlt: {} }
producers: { api: { topic: orders, rate: 20/s, key: uniform(20) } }
consumers:
  status:
    topics: [orders]
    commit: sync
    process: 5ms
    on.failure: { fail: 2%, fail.times: 1, retry_topics: [{ topic: orders-retry, delay: 5s }], dead_letter: orders-dlt }
