name: A broker that is shut down during its log recovery recovers its logs at the next start
settle: 0s
cluster: { brokers: 1, host: { start: 1s, partitions.included: 0, log.open: 4s } }
topics: { t: { assignment: [[1]] } }
producers: { w: { topic: t, config: { batch.size: 0 } } }
timeline:
  - { send: w, records: 20 }
  - { crash: broker 1 }
  - { damage: broker 1, partition: t-0, flip: 10 }
  - wait: 11s
  - { start: broker 1 }
  - wait: 2s
  - { shutdown: broker 1 }
  - { start: broker 1 }
  - wait: offline() == 0
    within: 30s
expect:
  - log_end(t-0) == 10
