# The set-up of scenarios/museum/C04-controlled-shutdown.yaml as it was recorded, with a cold start.
name: A controlled shutdown moves the leaders before the broker stops
duration: 30s
topics:
  orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]] }
producers:
  checkout: { topic: orders, rate: 30/s, key: uniform(50) }
timeline:
  - { id: stop, at: 5s..7s, shutdown: broker 1 }
variants:
  controlled: {}
  uncontrolled: { cluster.config: { controlled.shutdown.enable: false } }
expect:
  - lost() == 0
  - failed() == 0
  - controlled: gap(checkout, orders-0) < 1.5s
  - uncontrolled: gap(checkout, orders-0) between 6s and 12.5s
