name: In ZooKeeper mode, a delayed AlterPartition request adds a restarted follower to the ISR (R2.23)
kafka: "3.9"
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics: { t: { assignment: [[2, 3]] } }
producers: { p: { topic: t } }
timeline:
  - { id: behind, at: 1s, hold: Fetch response, to: broker 3 }
  - { send: p, records: 10, gets: ok }
  - { id: late, hold: AlterPartition request }
  - { release: behind }
  - wait: held(late) == 1
  - { hold: Fetch request, from: broker 3 }
  - { restart: broker 3 }
  - { at: 20s, release: late }
  - { id: checked, at: 20.1s, wait: 1s }
variants:
  zookeeper-mode: { cluster.zookeeper: 3 }
  kraft-mode: {}
expect:
  - zookeeper-mode: ["isr(t-0) == [2, 3] at checked"]
  - kraft-mode: ["isr(t-0) == [2] at checked"]
