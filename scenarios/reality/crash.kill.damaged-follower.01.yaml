# yaml-language-server: $schema=../scenario.schema.json
name: A damaged replica is repaired from the new leader
about: |
  The former leader returns with a torn batch, a changed byte, a missing partition or an intact log. Three more records
  were written meanwhile. Log recovery truncates the damaged logs. The broker fetches the rest and rejoins the ISR.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { auto.leader.rebalance.enable: false }, host: { start: 1.5s..7s } }
topics:                                            # 0 torn, 1 flipped, 2 deleted, 3 untouched
  three: { assignment: [[1, 2, 3], [1, 2, 3], [1, 2, 3], [1, 2, 3]] }
producers:
  w: { topic: three, partition: round_robin, key: sequence(5), key.size: 2B, value.size: 3B, config: { acks: all, enable.idempotence: false, batch.size: 0 } }     # 73 bytes a batch
timeline:
  - { send: w, records: 80 }                       # 20 in each
  - wait: 6s
  - { crash: broker 1 }
  - wait: leader(three) == [2, 2, 2, 2]
    within: 11s
  - { damage: broker 1, partition: three-0, cut: 30B }
  - { damage: broker 1, partition: three-1, flip: 10 }
  - { lose_data: broker 1, partitions: [three-2], to: 0 }
  - { send: w, records: 12 }                       # 3 in each
  - { start: broker 1 }
  - wait: under_replicated() == 0
    within: 20s
expect:
  - log_end(three) == [23, 23, 23, 23]
  - leader(three) == [2, 2, 2, 2]
  - identical(three-0)
  - identical(three-1)
  - identical(three-2)
  - identical(three-3)
  - epochs(three-0 on broker 1) == [[0, 0], [1, 20]]
  - epochs(three-1 on broker 1) == [[0, 0], [1, 20]]
  - epochs(three-2 on broker 1) == [[0, 0], [1, 20]]
  - epochs(three-3 on broker 1) == [[0, 0], [1, 20]]
  - lost(w) == 0
  - unclean_elections() == 0
