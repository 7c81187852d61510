# Can a consumer of a compacted topic miss a delete if it is frozen for longer than delete.retention.ms?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: tombstone, delete.retention.ms, null value, delete a key from a compacted topic, missed delete
# keywords: tombstone removed, stale cache entry, KTable, materialized view
name: A consumer that lags longer than delete.retention.ms can miss a tombstone
about: |
  Yes. A delete is a tombstone: a record with a null value. The log cleaner keeps it for delete.retention.ms (24 h by
  default, 10 s here) after the first cleaning pass that covers it, and then removes it. A consumer that builds a table
  from the topic must read from the beginning to the end within that time. Consumer slow has read key anna and is frozen
  while anna is deleted. It keeps that key forever and gets no error. A consumer that starts from the beginning builds
  the correct table.
start: warm
cluster: { brokers: 3, config: { log.cleaner.backoff.ms: 1000 } }
topics:
  users: { assignment: [[1, 2, 3]], config: { cleanup.policy: compact, internal.segment.bytes: 200, delete.retention.ms: 10000 } }
producers:
  registry: { topic: users, config: { linger.ms: 0 } }
consumers:
  slow: { assign: [users-0] }
  fresh: { assign: [users-0], start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: registry, batches: [[[anna, here]], [[bert, here]]] }
  - wait: delivered(slow) == 2
  - { id: away, freeze: slow, for: 60s }
  - wait: 1s                                    # the consumer's last fetch returns empty
  - { send: registry, batches: [[[anna, null]], [[carl, here]], [[dora, here]], [[emil, here]]] }
  - wait: 20s                                   # the cleaner sees the tombstone, and it expires
  - { send: registry, batches: [[[bert, moved]], [[carl, moved]], [[dora, moved]], [[emil, moved]]] }
  - wait: 20s                                   # the next cleaning pass removes the tombstone
  - { start: fresh }
  - wait: position(slow/1, users-0) == 10
expect:
  - table(fresh, anna) == none
  - table(slow, anna) == here                   # the deleted key stays forever
  - table(slow, bert) == moved
  - skipped(slow) == 0                          # it read every record that is still in the log
  - lost(registry) == 0
ask:
  - question: >-
      A consumer builds a table from a compacted topic and is frozen for a minute. During that time, key anna is
      deleted. delete.retention.ms is 10 s. Does the table still contain anna at the end?
    until: away
    answers:
      - no, the consumer has removed it: table(slow, anna) == none
      - yes, the consumer keeps it: table(slow, anna) == here
    overlooked: A tombstone is a record too, and the log cleaner removes it after delete.retention.ms.
    next: How can such a consumer repair its table?
    next.answer: >-
      The consumer must discard its table and rebuild it from the beginning of the topic. A replay into the old table is
      not enough, because the tombstone is gone. The rebuild must finish within delete.retention.ms.
show:
  - stale value of the deleted key, kept by the consumer that missed the tombstone: table(slow, anna)
  - value of the deleted key for a new consumer: table(fresh, anna)
plots: [values]
