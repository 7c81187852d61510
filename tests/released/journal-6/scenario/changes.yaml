name: a reassignment, a shutdown and a crash under load
cluster: { brokers: 4 }
topics: { t: { assignment: [[4]] }, u: { assignment: [[1, 2, 3]] } }
producers: { fast: { topic: u, rate: 500/s, config: { acks: 1 } } }
outside: { app: {} }
timeline:
  - { at: 0.5s, reassign: u, to: [2, 3, 4] }
  - { at: 2s, shutdown: broker 2 }
  - { at: 3s, crash: broker 3 }
