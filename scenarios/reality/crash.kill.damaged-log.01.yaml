# yaml-language-server: $schema=../scenario.schema.json
name: After a crash, log recovery truncates each log at its first invalid batch
about: |
  Nothing was flushed, so the broker scans all segments. It removes a torn batch and extra bytes. One changed byte in
  batch 10 also removes the nine intact batches after it. Each partition has one replica and is offline meanwhile, so
  its leader epoch grows by 2.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { auto.leader.rebalance.enable: false }, host: { start: 1.5s..7s } }
topics:                                            # 0 torn, 1 extra bytes, 2 flipped, 3 untouched
  one: { assignment: [[1], [1], [1], [1]] }
producers:
  w: { topic: one, partition: round_robin, key: sequence(5), key.size: 2B, value.size: 3B, config: { acks: all, enable.idempotence: false, batch.size: 0 } }     # 73 bytes a batch
timeline:
  - { send: w, records: 80 }                       # 20 in each
  - wait: 6s
  - { crash: broker 1 }
  - wait: fenced(broker 1)
    within: 11s
  - { damage: broker 1, partition: one-0, cut: 30B }
  - { damage: broker 1, partition: one-1, append: 100B }
  - { damage: broker 1, partition: one-2, flip: 10 }
  - { start: broker 1 }
  - wait: offline() == 0
    within: 20s
  - wait: 0.2s                                     # the broker learns of the elections
  - expect:
      - epochs(one-0) == [[0, 0], [2, 19]]
      - epochs(one-1) == [[0, 0], [2, 20]]
      - epochs(one-2) == [[0, 0], [2, 10]]
      - epochs(one-3) == [[0, 0], [2, 20]]
      - log_end(one) == [19, 20, 10, 20]
  - { send: w, records: 4 }                        # the next record follows at once
expect:
  - log_end(one) == [20, 21, 11, 21]
  - leader_epoch(one) == [2, 2, 2, 2]
  - lost(one-0) == 1
  - lost(one-1) == 0
  - lost(one-2) == 10
  - lost(one-3) == 0
