# What does the transactional outbox pattern guarantee if the relay crashes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: transactional outbox, outbox pattern, outbox table, message relay, polling publisher
# keywords: publish events reliably, dual write solution, Debezium outbox, microservices
name: A transactional outbox loses no event but can send events twice
about: |
  It guarantees at-least-once delivery. The shop writes an order and its event in one database transaction, so a crash
  cannot separate them. A relay reads the outbox in commit order, sends the events and saves its position after Kafka
  acknowledges them. If it crashes before it saves the position, it resends some events after the restart. No event is
  lost, but consumers must deduplicate by event ID. This lesson models the outbox table as a topic with one replica,
  which holds the events in commit order.
start: warm
duration: 90s
topics:
  outbox: { replication.factor: 1 }
  events: { assignment: [[2, 3, 1]] }
producers:
  shop: { topic: outbox, rate: 50/s, burst: 10, count: 300, key: sequence(20) }
pipelines:
  relay:
    from: [outbox]
    to: events
    delivery: at_least_once
    process: 5ms
    consumer.config: { max.poll.records: 20, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 0 }
consumers:
  billing: { topics: [events], process: 1ms, commit: sync }
timeline:
  - wait: log_end(events-0) >= 105  # half of a burst is sent, but the relay has not saved its position
  - { id: dies, crash: relay, for: 2s }
variants:
  reads-by-id: { consumers.billing.deduplicate: id }
  reads-what-comes: { consumers.billing.deduplicate: none }
expect:
  - effects(relay, missing) == 0
  - effects(relay, twice) between 1 and 20
  - reads-by-id: processed(billing) == 300
  - reads-what-comes: processed(billing) > 300
show:
  - events sent twice: effects(relay, twice)
  - bills for 300 orders: processed(billing)
  - events lost: effects(relay, missing)
ask:
  - question: >-
      A shop writes each order and its event to its database in one transaction. A relay sends the events to Kafka. The
      relay crashes and restarts. What do consumers find in the topic?
    until: dies
    variant: reads-by-id
    answers:
      - each event exactly once: effects(relay, once) == 300
      - gaps, but no duplicates:
          - effects(relay, missing) > 0
          - effects(relay, twice) == 0
      - duplicates, but no gaps:
          - effects(relay, missing) == 0
          - effects(relay, twice) between 1 and 20
    overlooked: >-
      The outbox ties the event to the row. Sending the event and saving the position are still separate steps.
    next: How does a consumer recognize an event that it has already processed?
    next.answer: >-
      The consumer uses the event ID, which the shop stores in the outbox row and the relay keeps on every resend. It
      saves each ID in the same database transaction as the result and skips IDs that it already has.
plots:
  - "Events, sent twice: effects(relay, twice)"
  - "Events, lost: effects(relay, missing)"
  - "Bills for 300 orders: processed(billing)"
