name: what happens when a broker dies
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 10/s } }
consumers: { email: { topics: [orders] } }
timeline: [{ at: 10s, crash: leader of orders-0 }]
expect:
  - elections(orders-0) == 1
  - gap(shop) > 6.9s
  - sent(shop) == 700                                  # 10 s, and a minute to see it
