# R3.34. Java's HashMap has these twelve partitions in the order 5, 4, ... 0, 11, 10, ... 6. Broker 1 makes the n-th one
# a follower after (2 + n) * 100 ms. Broker 2 stops fetching after 600 ms, and leads the n-th one after (6 + n) * 100 ms.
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
  - lost(first) == 0
  - lost(last) between 79 and 81
  - gap(first) between 0.39s and 0.9s   # at least from 300 to 700 ms, and then the rest of a retry backoff
  - gap(last) between 0.39s and 0.9s    # likewise from 1,400 to 1,800 ms
