name: a script ends with its last step
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 10/s } }
timeline:
  - { at: 10s, crash: leader of orders-0 }
  - { wait: leader_epoch(orders-0) == 1 }
  - { wait: 5s }
expect:
  - sent(shop) < 260
