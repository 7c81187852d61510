# A follower is too slow again and again. What does that do to writes with acks=all?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ISR flapping, ISR shrinks and expands, IsrShrinksPerSec, slow follower, latency spikes
# keywords: replica.lag.time.max.ms, under-replicated partitions
name: Each time that a follower in the ISR becomes slow, it delays acks=all writes again
about: |
  For 20 s out of every 30 s, a fetch of broker 3 takes 8 s. While that broker is in the ISR, writes with acks=all wait
  for it. The leader removes it after replica.lag.time.max.ms (here 5 s), and the writes are fast again. When the link
  recovers, the follower reaches the high watermark and rejoins. Kafka does not remember that it was slow, so the cycle
  repeats. With the default of 30 s the follower stays in the ISR, and writes are slow during each whole period.
start: warm
duration: 95s
cluster: { config: { replica.lag.time.max.ms: 5s } }
topics: { orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers:
  shop: { topic: orders, rate: 20/s, value.size: 1000B, config: { acks: all } }
timeline:
  - { id: slow, at: 5s, degrade: broker 3, to: broker 1, latency: +4s, for: 20s }
  - { at: 35s, degrade: broker 3, to: broker 1, latency: +4s, for: 20s }
  - { at: 65s, degrade: broker 3, to: broker 1, latency: +4s, for: 20s }
variants:
  five-seconds: {}
  default: { cluster.config: { replica.lag.time.max.ms: 30s } }
expect:
  - five-seconds: [isr_shrinks(orders-0) == 3, isr_expands(orders-0) == 3, gap(shop) between 4.5s and 8s]
  - default: [isr_shrinks(orders-0) == 0, gap(shop) between 7.9s and 8.2s]
  - elections(orders-0) == 0
  - lost(shop) == 0
show:
  - ISR shrinks: isr_shrinks(orders-0)
plots: [latency]
ask:
  - question: A follower is slow three times for 20 s. replica.lag.time.max.ms is 5 s. How often does the ISR shrink?
    until: slow
    variant: five-seconds
    answers:
      - never, because the broker keeps sending heartbeats: isr_shrinks(orders-0) == 0
      - once, because the follower then stays outside the ISR: isr_shrinks(orders-0) == 1
      - three times, because the follower rejoins after each slow period: isr_shrinks(orders-0) == 3
    overlooked: A follower rejoins the ISR as soon as it reaches the high watermark. Its history does not count.
    next: What happens to the writes if min.insync.replicas is 3?
    next.answer: >-
      Each ISR shrink then takes the partition below min.insync.replicas, so the writes do not get fast again. acks=all
      writes wait, or are rejected with NOT_ENOUGH_REPLICAS and retried, until the follower rejoins. They stay slow
      during each whole slow period.
