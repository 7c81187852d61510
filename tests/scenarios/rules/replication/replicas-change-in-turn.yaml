# R3.34. Java's HashMap has these twelve partitions in the order 5, 4, ... 0, 11, 10, ... 6. In units of 25 ms, broker 1
# makes the n-th one a follower after 0..54 + 2n. Broker 2 stops fetching after 0..22, and leads the n-th one after
# 0..38 + 2 + 11n. A write outage also includes the rest of a retry backoff, which is at most 1 s.
name: A broker updates its metadata cache first, and then changes its replicas in turn
duration: 10s
settle: 0s
cluster: { host: { replica.first: 100ms } }
topics:
  t: { assignment: [[1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2], [1, 2]] }
producers:
  first: { topic: t, partition: 5, rate: 100/s, config: { acks: 1 } }
  last: { topic: t, partition: 6, rate: 100/s, config: { acks: 1 } }
timeline:
  - { id: stop, at: 5s, shutdown: broker 1 }
expect:
  - elapsed(stop, believes(broker 2, leader(t-6)) == 2) < 50ms
  - lost(last) between 5 and 195
  - lost(last) - lost(first) between 5 and 56
  - gap(first) < 2.3s
  - gap(last) between 1.4s and 4.7s
