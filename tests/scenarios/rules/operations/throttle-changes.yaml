name: A second reassign changes the throttle, and a cancellation removes it
duration: 40s
cluster: { brokers: 4 }
topics:
  t: { assignment: [[1, 2]], preload: { records: 300, value.size: 100KB } }
timeline:
  - { at: 1s, reassign: t, to: [1, 3], throttle: 100KB/s }
  - { id: raise, at: 10s, reassign: t, throttle: 5MB/s, gets: ok }
  - { at: 20s, reassign: t, to: [1, 4], throttle: 100KB/s }
  - { at: 25s, reassign: t, cancel: true, gets: ok }
  - { id: again, at: 30s, reassign: t, to: [1, 4] }
variants:
  kraft: {}
  zk: { kafka: "3.9", cluster.zookeeper: 3 }
expect:
  - size(t-0 on broker 3) < 2MB at raise
  - elapsed(raise, replicas(t-0) == [1, 3]) < 3s
  - elapsed(again, replicas(t-0) == [1, 4]) < 2s
