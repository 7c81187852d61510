# The run that check.py loads into Prometheus. The phase keeps the scrapes away from the times of the faults.
name: A broker crashes and returns, and a follower loses its link to the leader
duration: 100s
cluster: { config: { replica.lag.time.max.ms: 10000 } }
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 10/s }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: earliest } }
monitoring: { every: 5s, phase: 1s, collection: all }
timeline:
  - { at: 10s, crash: broker 1 }
  - { at: 40s, start: broker 1 }
  - { at: 60s, cut: broker 2, from: broker 3, for: 25s }
