# A batch arrives every 10 ms, so the leader acknowledges two of them in its last 20 ms.
name: A leader that dies has not sent the records of its replication delay
duration: 15s
cluster: { host: { replication.delay: 20ms } }
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]] } }
producers:
  fast: { topic: t, partition: 0, rate: 100/s, phase: 0s, config: { acks: 1 } }
  safe: { topic: t, partition: 0, rate: 100/s }
  elsewhere: { topic: t, partition: 1, rate: 100/s, config: { acks: 1 } }
timeline:
  - { at: 2s, crash: broker 1 }
variants:
  crash: {}
  power-loss: { timeline: [{ at: 2s, power_loss: broker 1 }] }
  no-delay: { cluster.host.replication.delay: 0s }
expect:
  - crash: lost(fast) == 2
  - power-loss: lost(fast) == 2
  - no-delay: lost(fast) == 0
  - lost(safe) == 0
  - lost(elsewhere) == 0
