# yaml-language-server: $schema=../scenario.schema.json
name: After a clean shutdown, a broker does not repair a torn batch
about: |
  The last batch lacks 30 of its 73 bytes. The other 43 bytes stay in the file. The next record is acknowledged at
  offset 19 and cannot be read. After the next clean shutdown, the broker fails while it loads this log.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { auto.leader.rebalance.enable: false }, host: { start: 1.5s..7s } }
topics:
  tk: { assignment: [[1]] }
producers:
  w: { topic: tk, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }     # 73 bytes a batch
consumers:
  r: { assign: [tk-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: w, records: 20 }
  - { shutdown: broker 1 }
  - { damage: broker 1, partition: tk-0, cut: 30B }
  - { start: broker 1 }
  - wait: leader(tk-0) == 1
    within: 20s
  - expect:
      - log_end(tk-0) == 19
      - size(tk-0) == 1430
  - { send: w, records: 1, gets: ok }
  - expect:
      - log_end(tk-0) == 20
      - size(tk-0) == 1503
  - { poll: r, timeout: 5s, gets: ok }
  - expect:
      - delivered(r) == 19
  - { poll: r, timeout: 5s, gets: KafkaException }
  - { poll: r, timeout: 5s, gets: KafkaException }    # at every poll
  - { shutdown: broker 1 }
  - { start: broker 1 }
  - wait: 15s
expect:
  - delivered(r) == 19
  - position(r/1, tk-0) == 19
  - not alive(broker 1)
  - offline(tk-0)
