# What are leaders and followers?
# yaml-language-server: $schema=../scenario.schema.json
name: Leaders and followers
about: >-
  The producer sends the record once. Both followers fetch it within milliseconds and store it at the same offset.
step:
  idea: >-
    The brokers form a cluster, and each partition has copies on several of them. A copy is a replica, and their number
    is the replication factor. One replica is the leader, which takes all writes and by default all reads. The others
    are followers, which fetch from the leader.
  interview: >-
    Each partition has one leader and some followers on other brokers. Clients use the leader, and the followers copy
    its log. Production topics usually have a replication factor of 3, although the default is 1.
  try: with a replication factor of 1
  tried: >-
    Only broker 1 has the records. If it fails, no other broker can serve them.
ask:
  - question: >-
      The replication factor is 3. The shop writes c to the leader. How many brokers have c a second later?
    until: now
    variant: original
    answers:
      - one: log_end(orders-0 on broker 2) == 2
      - two: log_end(orders-0 on broker 2) - log_end(orders-0 on broker 3) == 1
      - three: log_end(orders-0 on broker 3) == 3
variants:
  original: {}
  changed:
    topics.orders.assignment: [[1]]
expect:
  - original:
      - log_end(orders-0 on broker 3) == 3
      - log_end(orders-0 on broker 2) == 3
  - changed:
      - replicas(orders-0) == [1]
settle: 0s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders } }
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, send: shop, values: [c] }
  - wait: 1s
