# fix: consumers.listener.on.failure.backoff=3s | sometimes | at most 0
name: The database is down for 20 s, and the listener drops records
duration: 60s
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 20/s } }
consumers:
  listener:
    topics: [orders]
    process: 5ms
    commit: sync
    on.failure: { fail.during: 20s..40s, retries: 9, backoff: 0s, then: skip }
    config: { auto.offset.reset: earliest }
