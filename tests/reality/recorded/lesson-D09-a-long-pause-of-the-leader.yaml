# The set-up of scenarios/museum/D09-a-long-pause-of-the-leader.yaml as it was recorded, with a cold start.
name: A leader that is replaced during a long freeze still acknowledges acks=1 records, which are lost
duration: 25s
cluster: { config: { auto.leader.rebalance.enable: false } }
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 20/s, config: { acks: 1 } }
timeline:
  - { id: pause, at: 3s, freeze: broker 1, for: 15s }
variants:
  short: { timeline.pause.for: 6s }
  long: {}
  long-with-acks-all: { producers.checkout.config.acks: all }
expect:
  - failed(checkout) == 0
  - identical(orders)
  - short: [leader(orders-0) == 1, lost(checkout) == 0, gap(checkout) between 5.9s and 6.1s]
  - long: [leader(orders-0) == 2, lost(checkout) > 0]
  - long-with-acks-all: [leader(orders-0) == 2, lost(checkout) == 0, "errors(checkout, NOT_LEADER_OR_FOLLOWER) > 0"]
