name: a parcel service starts one more worker before noon
duration: 80s
topics:
  parcels: { partitions: 8 }
producers:
  depot: { topic: parcels, rate: 200/s, key: uniform(1000) }
consumers:
  routing:
    topics: [parcels]
    members: 4
    process: 3ms
    on.revoked: 14s                  # writes its table of routes to the database
    config: { auto.offset.reset: earliest }
  statistics: { topics: [parcels], process: 1ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: gc, at: 20s, freeze: broker 2, for: 1s }
  - { id: more, at: 35s, join: routing }
expect:
  - rebalance_pause(routing) < 5s
