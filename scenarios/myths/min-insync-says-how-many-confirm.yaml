# With min.insync.replicas=2 and three replicas, does acks=all wait for only two of them?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: min.insync.replicas, min ISR, acks=all vs min.insync.replicas, quorum, majority
# keywords: how many replicas acknowledge, in-sync replicas, wait for all replicas
name: acks=all waits for all in-sync replicas, regardless of min.insync.replicas
about: |
  No. acks=all waits for every replica in the ISR. min.insync.replicas only sets how large the ISR must be for the
  leader to accept such a write. Here the third replica has 50 ms of extra latency in each direction, so a write takes
  about 100 ms with min.insync.replicas=1, 2 or 3. The setting matters when replicas fail. With one of three replicas
  left, a value of 1 accepts writes and a value of 2 rejects them with NOT_ENOUGH_REPLICAS.
start: warm
duration: 30s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 5/s } }
timeline:
  - { at: 0s, degrade: broker 3, latency: 50ms }
variants:
  minimum-1: { topics.orders.config.min.insync.replicas: 1 }
  minimum-2: { topics.orders.config.min.insync.replicas: 2 }
  minimum-3: { topics.orders.config.min.insync.replicas: 3 }
expect:
  - latency(shop, p50) between 50ms and 160ms
  - isr(orders-0) == [1, 2, 3]
  - latency(shop, p50) between 95ms and 120ms
show:
  - median produce latency with one slow follower: latency(shop, p50)
  - ISR: isr(orders-0)
plots: [latency-split]
ask:
  - question: >-
      A partition has three replicas, and one of them is 50 ms away. With acks=all and min.insync.replicas=2, how long
      does a write take?
    variant: minimum-2
    answers:
      - a few milliseconds: latency(shop, p50) < 20ms
      - so long that it fails: failed(shop) > 0
      - more than 50 ms: latency(shop, p50) > 50ms
    overlooked: The distant replica is in the ISR, and acks=all waits for all in-sync replicas.
    next: What does min.insync.replicas control, then?
    next.answer: >-
      It sets the smallest ISR with which the leader accepts acks=all writes. Below that size, the leader rejects them
      with NOT_ENOUGH_REPLICAS. Since Kafka 3.7, the high watermark also stops advancing below that size.
