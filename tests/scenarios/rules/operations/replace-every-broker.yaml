name: Brokers with high ids replace the initial ones
duration: 60s
cluster: { brokers: 2, racks: [a, b] }
topics:
  t: { assignment: [[1, 2]] }
producers:
  p: { topic: t, rate: 10/s }
timeline:
  - { at: 1s, add_broker: 150, rack: a, gets: ok }
  - { add_broker: 7, rack: c, config: { num.replica.fetchers: 2 } }
  - { reassign: t, to: [150, 7], gets: ok }
  - { wait: "adding(t-0) == []" }
  - { remove_broker: 1, gets: ok }
  - { remove_broker: 2, gets: ok }
  - { create_topic: u, partitions: 2, replication.factor: 2, gets: ok }
  - { restart: all brokers, one_by_one: true, next.when: "under_replicated() == 0" }
variants:
  kraft: {}
  quorum: { cluster.controllers: 3 }
  zk: { kafka: "3.9", cluster.zookeeper: 3 }
expect:
  - isr(t-0) == [7, 150]
  - isr(u-0) == [7, 150]
  - not alive(broker 1)
  - not registered(broker 2)
  - lost() == 0
  - failed() == 0
