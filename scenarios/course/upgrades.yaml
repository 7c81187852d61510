# How do I upgrade without downtime?
# yaml-language-server: $schema=../scenario.schema.json
name: A rolling restart
about: >-
  In a controlled shutdown, the controller elects new leaders before the broker stops, so no timeout has to expire. The
  partition always has a leader and at least two in-sync replicas.
step:
  idea: >-
    An upgrade installs a new version of Kafka, so each broker must restart. A controlled shutdown is a planned stop of
    a broker. A rolling restart does this with one broker at a time, and waits until that broker is back in the ISR.
    Here the producer "shop" writes one record every 2 s.
  interview: >-
    I upgrade with a rolling restart: one broker at a time, with a controlled shutdown, and I wait until no partition is
    under-replicated. Only afterwards do I enable the new features by raising metadata.version, the version of the
    metadata format, because that step usually cannot be undone.
  try: with all brokers at the same time
  tried: >-
    The partition has no leader for several seconds, and the records wait.
ask:
  - question: >-
      All three brokers are restarted in this way. What is the longest time that a record waits for its acknowledgement?
    until: now
    variant: original
    answers:
      - about a second or less: latency(shop, max) < 2s
      - about 10 s: latency(shop, max) between 5s and 15s
variants:
  original:
    timeline.now: { one_by_one: true, next.when: under_replicated() == 0 }
  changed:
    timeline.now.one_by_one: false
expect:
  - original:
      - latency(shop, max) < 2s
      - acked(shop) == 20
      - lost(shop) == 0
      - isr_expands(orders-0) == 3
      - count(isr(orders-0)) >= 2 always
  - changed:
      - latency(shop, max) > 3s
show:
  - longest wait for an acknowledgement: latency(shop, max)
start: warm
settle: 0s
duration: 60s
topics: { orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 0.5/s, count: 20 } }
timeline:
  - { id: now, at: 5s, restart: all brokers, down: 5s }
