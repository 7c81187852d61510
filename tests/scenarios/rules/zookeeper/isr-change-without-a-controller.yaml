name: Before KIP-497, a leader shrinks its ISR while no controller works (ZK-8)
duration: 70s
cluster:
  brokers: 4
  zookeeper: 3
  config: { replica.lag.time.max.ms: 5000, zookeeper.session.timeout.ms: 40000 }
topics: { t: { assignment: [[2, 3, 4]] } }
producers: { p: { topic: t, rate: 10/s, bootstrap: [broker 2], config: { acks: all } } }
timeline:
  - { at: 5s, freeze: broker 1, for: 20s }
  - { id: split, at: 5s, cut: broker 4, from: broker 2, for: 30s }
variants:
  direct: { kafka: "2.6" }
  through-the-controller: { kafka: "2.7" }
expect:
  - direct: ["elapsed(split, isr(t-0) == [2, 3]) < 8s"]
  - through-the-controller: ["elapsed(split, isr(t-0) == [2, 3]) between 20s and 21s"]
  - leader_epoch(t-0) == 0
  - lost(p) == 0
