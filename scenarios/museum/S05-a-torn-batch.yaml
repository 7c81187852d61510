# The last batch of a log is incomplete. Does the broker repair the log when it starts?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: torn write, corrupt segment, log recovery, unclean shutdown, clean shutdown marker, CRC, checksum
# keywords: CorruptRecordException, damaged log file, partial write
name: A broker repairs a torn batch only after an unclean shutdown
about: |
  Only after a crash. Log recovery then checks the batches and truncates the log at the first invalid one. After a clean
  shutdown, the broker trusts its files. The torn bytes stay, and new records are appended after them and acknowledged.
  A consumer gets an exception at the torn batch and does not reach the new records, so they count as lost. The torn
  record is lost in both cases, because the partition has one replica.
settle: 0s
cluster: { brokers: 1 }
topics:
  orders: { assignment: [[1]] }
producers:
  shop: { topic: orders, config: { batch.size: 0, enable.idempotence: false } }
consumers:
  billing: { assign: [orders-0], start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, records: 20 }
  - { id: stop, shutdown: broker 1 }
  - { id: torn, damage: broker 1, partition: orders-0, cut: 30B }
  - { start: broker 1 }
  - wait: 15s
  - { send: shop, records: 5, gets: ok }
  - { start: billing }
  - wait: 5s
variants:
  clean-shutdown: {}
  crash:
    timeline:
      - { send: shop, records: 20 }
      - { id: stop, crash: broker 1 }
      - { id: torn, damage: broker 1, partition: orders-0, cut: 30B }
      - { start: broker 1 }
      - wait: 15s
      - { send: shop, records: 5, gets: ok }
      - { start: billing }
      - wait: 5s
expect:
  - clean-shutdown: [delivered(billing) == 19, lost(shop) == 6]
  - crash: [delivered(billing) == 24, lost(shop) == 1]
  - log_end(orders-0) == 24
show:
  - acknowledged records that are lost: lost(shop)
  - records in the log: log_end(orders-0)
  - records that the consumer gets: delivered(billing)
ask:
  - question: >-
      After a clean shutdown, the last of 20 records is torn. The broker starts and acknowledges 5 more records. How
      many records does a consumer get?
    until: torn
    variant: clean-shutdown
    answers:
      - 24, all but the torn one: delivered(billing) == 24
      - 19, only those before the torn one: delivered(billing) == 19
    overlooked: A broker checks its logs only if the clean shutdown marker is missing.
    next: What changes with three replicas?
    next.answer: >-
      No record is lost: another replica has all 20 records and takes over, so the consumer gets all 25. The damaged
      broker rejoins the ISR with the torn bytes still in its log. Consumers can fail there if it becomes the leader
      again.
plots: [values]
