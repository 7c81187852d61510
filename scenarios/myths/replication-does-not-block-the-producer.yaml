# Is Kafka replication asynchronous, so that acks=all is as fast as acks=1?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: synchronous vs asynchronous replication, acks=all latency, acks=1 vs acks=all performance, default acks
# keywords: replication latency, follower fetch, slower producer after upgrade to 3.0, produce latency
name: With acks=all, the default since 3.0, the acknowledgement waits for replication
about: |
  No. Followers do fetch from the leader on their own schedule. But with acks=all, the default since Kafka 3.0, the
  leader acknowledges a record only when all in-sync replicas have it. That adds a replication round trip to every
  write, and the slowest or most distant in-sync follower determines its length. acks=1 waits only for the leader.
  acks=0 does not wait for any response.
start: warm
duration: 30s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 10/s, config: { linger.ms: 0, enable.idempotence: false } } }
timeline:
  - { at: 0s, degrade: broker 3, latency: 20ms }
variants:
  acks-0: { producers.shop.config.acks: 0 }
  acks-1: { producers.shop.config.acks: 1 }
  acks-all: { producers.shop.config.acks: all }
expect:
  - acks-0: latency(shop, p50) < 1ms
  - acks-1: latency(shop, p50) between 0.5ms and 5ms
  - acks-all: ["latency(shop, p50) > 20ms", "latency(shop, replication, mean) > 15ms"]
show:
  - median produce latency: latency(shop, p50)
  - mean time waiting for followers: latency(shop, replication, mean)
plots: [latency-split]
ask:
  - question: >-
      One of two followers is 20 ms away, and acks has its default value. How long does a record wait for its
      acknowledgement?
    variant: acks-all
    answers:
      - 1 to 2 ms, for the leader alone: latency(shop, p50) < 5ms
      - over 20 ms, for the leader and both followers: latency(shop, p50) > 20ms
      - 1 to 2 ms, after the distant follower leaves the ISR: isr_shrinks(orders-0) > 0
    overlooked: The default is acks=all, which waits for all in-sync replicas.
    next: Would min.insync.replicas=2 reduce the latency?
    next.answer: >-
      No. acks=all waits for all in-sync replicas, including the distant follower. min.insync.replicas only sets the
      smallest ISR with which the leader accepts such writes.
