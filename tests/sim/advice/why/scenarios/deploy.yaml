name: a new version of the shop is deployed, and a library update ignores keys
duration: 40s
topics:
  carts: { partitions: 4 }
producers:
  shop: { topic: carts, rate: 200/s, key: uniform(40) }
consumers:
  stock: { topics: [carts], members: 2, process: 7ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: deploy, at: 15s, restart: shop, down: 1s, config: { partitioner.ignore.keys: true } }
expect:
  - out_of_order(stock, key) == 0
