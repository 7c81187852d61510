# `promtool test rules` fires a rule with `for: 10s` at 30, 45 and 60 s if its metric rises between 15 s and 20 s.
name: The evaluation interval decides when an alert fires
duration: 65s
cluster: { config: { broker.heartbeat.interval.ms: 500 } }
topics: { orders: {} }
monitoring:
  every: 5s
  phase: 0s
  alerts: { UnderReplicatedPartitions: strimzi, OfflinePartitions: strimzi }
timeline:
  - { id: kill, at: 8s, crash: leader of orders-0 }
  - { id: reaction, when: firing(UnderReplicatedPartitions), note: the alert triggers an entry }
variants:
  every-5s: {}
  every-15s: { monitoring.every: 15s }
  every-30s: { monitoring.every: 30s }
expect:
  - firing(OfflinePartitions) never
  - under_replicated() > 0 at reaction
  - every-5s: elapsed(kill, firing(UnderReplicatedPartitions)) == 22s
  - every-15s: elapsed(kill, firing(UnderReplicatedPartitions)) == 37s
  - every-30s: elapsed(kill, firing(UnderReplicatedPartitions)) == 52s
