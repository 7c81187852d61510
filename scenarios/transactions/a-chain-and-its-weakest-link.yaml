# In a chain of two services, only the second is exactly-once. Is the chain exactly-once?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: end-to-end exactly-once, chained services, upstream duplicates, exactly_once_v2, processing.guarantee
# keywords: Kafka Streams, multi-stage pipeline, microservices
name: A chain of services is exactly-once only if every service in it is
about: |
  No. The pricing service is at-least-once. It crashes after it writes its output and before it commits its offsets, so
  it writes some prices twice. The billing service uses transactions and processes each input record exactly once. A
  duplicate price is a separate record, so it gets its own bill. End-to-end exactly-once needs transactions and
  isolation.level=read_committed in every service.
duration: 90s
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 60 } }
  priced: { assignment: [[2, 3, 1]] }
  bills: { assignment: [[3, 1, 2]] }
pipelines:
  pricing:
    from: [orders]
    to: priced
    consumer.config: { max.poll.records: 10, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 5 }
  billing:
    from: [priced]
    to: bills
    delivery: exactly_once_v2
    consumer.config: { auto.offset.reset: earliest }
consumers:
  books: { assign: [bills-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - wait: log_end(priced-0) >= 30
  - { id: dies, crash: pricing, for: 2s }
variants:
  weak-link: { pipelines.pricing.delivery: at_least_once }
  exactly-once: { pipelines.pricing.delivery: exactly_once_v2 }
expect:
  - weak-link:
      - effects(pricing, twice) >= 1
      - effects(billing, twice) == 0
      - delivered(books) > 60
  - exactly-once:
      - effects(pricing, once) == 60
      - effects(billing, once) == 60
      - delivered(books) == 60
show:
  - orders in the input: log_end(orders-0)
  - duplicates from the first service: effects(pricing, twice)
  - duplicates from the second service (exactly-once): effects(billing, twice)
  - bills at the end of the chain: delivered(books)
plots:
  - Records, orders in the input: log_end(orders-0)
  - Records, bills at the end of the chain: delivered(books)
ask:
  - question: >-
      Two services form a chain, and only the second is exactly-once. The first crashes after it writes its output and
      before it commits its offsets. How many bills do 60 orders produce?
    until: dies
    variant: weak-link
    answers:
      - exactly 60, because the second service drops duplicates: delivered(books) == 60
      - fewer than 60, because records in flight are lost: delivered(books) < 60
      - more than 60, because some output is written twice: delivered(books) > 60
    overlooked: Exactly-once applies to each record that a service reads, and a duplicate is a separate record.
    next: What does each service need for end-to-end exactly-once?
    next.answer: >-
      Each service must write its output and commit its input offsets in one transaction. It must also read with
      isolation.level=read_committed, as must the final consumer. In Kafka Streams, processing.guarantee=exactly_once_v2
      does both.
