# why: outage
# fix: consumers.ship.config.session.timeout.ms=10000 | sometimes | at most 30
# fix: consumers.ship.static=true | sometimes | at most 30
name: A librdkafka consumer crashes during a traffic peak
duration: 100s
topics: { orders: { partitions: 4 } }
producers: { shop: { topic: orders, rate: 50/s, key: uniform(100) } }
consumers: { ship: { topics: [orders], client: librdkafka, members: 2, process: 10ms, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 20s, rate: shop, to: 400/s, for: 15s }
  - { at: 28s, crash: ship/1, for: 10s }
