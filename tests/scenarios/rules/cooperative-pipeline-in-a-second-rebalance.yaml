name: a transactional pipeline commits while a second rebalance has overtaken the first
# Kafka: sendOffsetsToTransaction() names the generation of the last onJoinComplete, the group is one further: CommitFailedException,
# the transaction is aborted, its records are redelivered.
topics: { t: { partitions: 6 }, out: { partitions: 1 } }
producers: { load: { topic: t, rate: 100/s, partition: round_robin } }
consumers:
  g: { topics: [t], start: 0s, config: { partition.assignment.strategy: cooperative-sticky, auto.offset.reset: earliest } }
pipelines:
  eos:
    from: t
    to: out
    group: g
    delivery: transactional
    transaction: { every: 100ms }
    start: 4s
    consumer.config: { partition.assignment.strategy: cooperative-sticky, auto.offset.reset: earliest }
timeline:
  - at: 14s
    expect: [ "state(g) == Stable", "members(g) == 2" ]
  - { id: sync, hold: SyncGroup request, from: g/1 }
  - { id: third, join: g }
  - wait: state(g) == CompletingRebalance
  - { wait: 300ms }
  - { id: fourth, join: g }
  - wait: state(g) == PreparingRebalance
  - { wait: 3s }
  - { release: sync }
  - { wait: 10s }
duration: 30s
expect:
  - exceptions(eos, CommitFailedException) > 10 after fourth
