# Broker 4 applies its election for epoch 3 late. The leader of epoch 4 has committed a record of epoch 2 by then, and
# broker 4 need not have that record.
name: late election during a shutdown
seed: 878435969950
kafka: "3.9"
cluster: { brokers: 4, zookeeper: 1, config: { zookeeper.session.timeout.ms: 6000, replica.lag.time.max.ms: 10000 } }
producers:
  durable: { topic: t, rate: 5/s, config: { acks: all, retries: 1000 } }
expect:
  - lost(durable) == 0
timeline:
  - { at: 1985ms, reassign: t-0, to: [2, 4, 3] }
  - { at: 2670ms, hold: LeaderAndIsr request, to: broker 4, for: 2593ms }
  - { at: 2881ms, reassign: t-0, to: [4, 2, 3] }
  - { at: 2981ms, elect: t-0 }
  - { at: 5209ms, shutdown: broker 4, for: 12s }
