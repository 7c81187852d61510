# Why is Kafka fast?
# yaml-language-server: $schema=../scenario.schema.json
name: Batches
about: >-
  One request carries all six records, so they share its cost. The first record waits about 200 ms for that. The values
  #0 to #5 only number the records.
step:
  idea: >-
    A producer collects the records of a partition into a batch, until it has batch.size bytes or has waited linger.ms.
    The broker appends the whole batch to a file in the page cache, the memory of the operating system. With zero copy,
    it later sends those bytes to consumers without copying them itself.
  interview: >-
    Kafka is fast because it batches records, appends them sequentially, serves them from the page cache with zero copy,
    and spreads partitions over brokers. A higher linger.ms trades latency for throughput.
  try: with the default, linger.ms=5
  tried: >-
    Each record is sent alone, and it waits only a few milliseconds.
ask:
  - question: >-
      The shop sends six records, one every 20 ms, with linger.ms=200. How many batches does it send?
    until: now
    variant: original
    answers:
      - one: batches(shop) == 1
      - two: batches(shop) == 2
      - six: batches(shop) == 6
variants:
  original: {}
  changed:
    producers.shop.config.linger.ms: 5
expect:
  - original:
      - batches(shop) == 1
      - latency(shop, max) between 195ms and 230ms
  - changed:
      - batches(shop) == 6
      - latency(shop, max) < 25ms
show:
  - batches: batches(shop)
  - longest wait for an acknowledgement: latency(shop, max)
settle: 0s
duration: 3s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders, config: { linger.ms: 200 } } }
timeline:
  - { id: now, every: 20ms from 1s until 1.11s, send: shop, records: 1, wait: false }
