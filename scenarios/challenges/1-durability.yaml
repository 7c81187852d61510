# yaml-language-server: $schema=../scenario.schema.json
name: Can Kafka lose a record that it has acknowledged?
start: warm
duration: 18s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 1/s, key: sequence(4), config: { acks: 1 } }
timeline:
  - { id: fault, at: 5.5s, isolate: broker 1, except: clients, for: 12.5s }
variants:
  harm: {}
  five-replicas: { cluster.brokers: 5, topics.orders.assignment: [[1, 2, 3, 4, 5]] }
  flush: { topics.orders.config.flush.messages: 1 }
  acks-all: { producers.checkout.config.acks: all }
  min-isr: { topics.orders.config.min.insync.replicas: 3 }
expect:
  - leader(orders-0) == 2
  - count(truncations(orders-0 on broker 1)) == 1
  - harm: lost(checkout) == 12
  - five-replicas: lost(checkout) == 12
  - flush: lost(checkout) == 12
  - acks-all: [lost(checkout) == 0, failed(checkout) == 0]
  - min-isr: lost(checkout) == 12
challenge:
  measure: durability
  setup: The producer writes to broker 1. Brokers 2 and 3 keep copies.
  button: Cut broker 1 off
  causes:
    Broker 1 is cut off from its followers. With acks=1, it still acknowledges alone.: fault
    Broker 2 becomes the leader, without those records.: time(leader(orders-0) == 2)
    Broker 1 returns, and deletes them.: time(count(truncations(orders-0 on broker 1)) > 0)
  goal: lost(checkout) == 0
  rule: A record survives a change of the leader only if the new leader has it.
  repairs:
    five-replicas:
      button: Keep five copies
      explanation: With acks=1, broker 1 waits for no copy. Now four followers miss the records instead of two.
    flush:
      button: Flush each record to disk
      explanation: The records reach broker 1's disk. It still deletes them, because the new leader lacks them.
    acks-all:
      button: "Wait for the copies: acks=all"
      explanation: >-
        With acks=all and a minimum of two in-sync replicas, broker 1 could not acknowledge alone. The producer sent the
        records again, to the new leader.
      cost: Writes wait until the producer finds the new leader.
    min-isr:
      button: Require three in-sync replicas
      explanation: This minimum rejects writes only with acks=all. With acks=1, broker 1 still acknowledges alone.
