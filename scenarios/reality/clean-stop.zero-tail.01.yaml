# yaml-language-server: $schema=../scenario.schema.json
name: Zero bytes at the end of one log keep a broker from starting after a clean shutdown
about: |
  The broker finds a record size of 0 and exits. It does not treat this as the failure of a log directory. The attempt
  deletes the clean shutdown marker, so the second start recovers the log and removes the zeros.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { auto.leader.rebalance.enable: false }, host: { start: 1.5s..7s } }
topics:
  tk: { assignment: [[1]] }
producers:
  w: { topic: tk, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }     # 73 bytes a batch
consumers:
  r: { assign: [tk-0], start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: w, records: 20 }
  - { shutdown: broker 1 }
  - { damage: broker 1, partition: tk-0, append: 50B }     # zeros
  - { start: broker 1 }
  - wait: 15s
  - expect:
      - not alive(broker 1)
      - fenced(broker 1)
      - offline(tk-0)
      - size(tk-0 on broker 1) == 1510
  - { start: broker 1 }
  - wait: leader(tk-0) == 1
    within: 20s
  - expect:
      - size(tk-0) == 1460
      - log_end(tk-0) == 20
  - { start: r }
  - { send: w, records: 1, gets: ok }
  - wait: delivered(r) == 21
expect:
  - alive(broker 1)
  - log_end(tk-0) == 21
  - lost(w) == 0
