name: The leader of the only partition shuts down or is killed
duration: 8s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  one: { topic: orders, rate: 500/s, config: { acks: 1 } }
  safe: { topic: orders, rate: 100/s }
timeline:
  - { at: 4s, shutdown: broker 1 }
variants:
  shutdown: {}
  crash: { duration: 16s, timeline: [{ at: 4s, crash: broker 1 }] }
