name: A broker that leads one of two partitions of a group is killed
duration: 13s
settle: 3s
cluster: { config: { broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000 } }
topics: { orders: { assignment: [[1, 2, 3], [2, 3, 1]] } }
producers:
  one: { topic: orders, rate: 100/s, partition: round_robin, config: { acks: 1 } }
consumers: { billing: { topics: orders, start: 0s, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 6s, crash: broker 1 }
