name: Before KIP-380, a paused controller misses the quick restart of a broker (ZK-7)
duration: 30s
cluster:
  zookeeper: 3
  config:
    auto.leader.rebalance.enable: false
    controlled.shutdown.enable: false
    zookeeper.session.timeout.ms: 18000
topics: { t: { assignment: [[2, 3]] } }
producers: { p: { topic: t, rate: 10/s, config: { acks: all } } }
timeline:
  - { at: 2s, freeze: broker 1, for: 10s }
  - { at: 3s, shutdown: broker 2, for: 1s }
settle: 0s
variants:
  missed: { kafka: "2.1" }
  noticed: { kafka: "2.2" }
expect:
  - missed: [leader(t-0) == 2, leader_epoch(t-0) == 0, acked(p) < 35]
  - noticed: [leader(t-0) == 3, "isr(t-0) == [2, 3]", acked(p) > 290]
  - controller_changes() == 0
