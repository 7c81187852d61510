name: with ELR, 4.0 elects the last known leader although it is fenced
# R3.21, KAFKA-19522. Both brokers leave the ELR when they register after a crash.
cluster: { features: { eligible.leader.replicas.version: 1 } }
topics: { t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }
timeline:
  - { at: 1s, crash: broker 1 }
  - wait: fenced(broker 1)
  - { crash: broker 2 }
  - wait: fenced(broker 2)
  - { hold: BrokerHeartbeat request, from: broker 2 }
  - { start: [broker 1, broker 2] }
  - { at: 35s, heal: all }
  - { wait: 10s }
variants:
  older: { kafka: "4.0" }
  newer: { kafka: "4.1" }
expect:
  - older: time(unclean_elections(t-0) == 1) < 35s
  - newer: time(unclean_elections(t-0) == 1) > 35s
