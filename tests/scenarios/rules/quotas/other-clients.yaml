name: Byte rate quotas also throttle acks=0, transactions, librdkafka, the consumer protocol and share groups (R6.4)
duration: 25s
settle: 0s
topics: { t: {} }
producers:
  unacked: { topic: t, rate: 10/s, value.size: 4KB, config: { acks: 0 } }
  rd: { topic: t, rate: 10/s, value.size: 4KB, client: librdkafka }
  txn: { topic: t, rate: 10/s, value.size: 4KB, transaction: { every: 500ms }, config: { transactional.id: x } }
consumers:
  rdc: { topics: [t], client: librdkafka }
  next: { topics: [t], config: { group.protocol: consumer } }
  pool: { topics: [t], share: true }
timeline:
  - { at: 0s, quota: default client, producer_byte_rate: 20KB/s, consumer_byte_rate: 20KB/s }
expect:
  - throttled(unacked, max) > 0s
  - throttled(rd, max) > 0s
  - throttled(txn, max) > 0s
  - throttled(rdc, max) > 0s
  - throttled(next, max) > 0s
  - throttled(pool, max) > 0s
