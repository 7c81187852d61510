name: a denied topic or group aborts a transaction, and a denied transactional id is fatal
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: ledger } }
consumers:
  g: { topics: [t], process: manual }
timeline:
  - { send: p, records: 1, transaction: commit, gets: ok }
  - { id: topic, acl: topic t, deny: [write] }
  - { begin: p }
  - { send: p, records: 1, gets: TopicAuthorizationException }
  - { commit: p, gets: KafkaException }
  - { abort: p, gets: ok }
  - { undo: topic }
  - { id: group, acl: group g, deny: [read] }
  - { begin: p }
  - { send_offsets: p, group: g, offsets: { t-0: 1 }, gets: GroupAuthorizationException }
  - { abort: p, gets: ok }
  - { undo: group }
  - { send: p, records: 1, transaction: commit, gets: ok }
  - { id: id, acl: transactional.id ledger, deny: [write] }
  - { begin: p }
  - { send: p, records: 1, gets: TransactionalIdAuthorizationException }
  - { undo: id }
  - { abort: p, gets: KafkaException }
variants:
  version-2: {}
  version-0: { cluster.features: { transaction.version: 0 } }
expect:
  - failed(p) == 2
