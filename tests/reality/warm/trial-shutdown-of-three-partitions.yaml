name: A broker that leads one of three partitions shuts down
duration: 8s
settle: 2s
topics: { orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]] } }
producers:
  one: { topic: orders, rate: 900/s, key: uniform(300), config: { acks: 1, linger.ms: 10 } }
timeline:
  - { at: 5s, shutdown: broker 2 }
