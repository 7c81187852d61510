# The schema registry is down for 30 s. Do producers and consumers keep working?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: schema registry outage, schema cache, cold cache, single point of failure, serializer, deserializer
# keywords: SerializationException, connection refused, skip bad record
name: An outage of the schema registry affects only clients with a cold cache
about: |
  Running clients keep working. A client asks the registry once for each schema and keeps the response in memory. A
  restarted process has an empty cache. Its send() tries the registry four times and throws within 7 s, for one record
  after the other. A restarted consumer cannot deserialize any record. If it skips such records, it skips valid ones.
start: warm
duration: 50s
topics:
  orders: { schemas: {} }
producers:
  checkout: { topic: orders, rate: 50/s }
consumers:
  billing: { topics: [orders], on.failure: { fail: unreadable, then: skip } }
timeline:
  - { id: outage, at: 10s, crash: registry, for: 30s }
variants:
  warm-caches: {}
  producer-restarts:
    timeline: [{ id: outage, at: 10s, crash: registry, for: 30s }, { at: 15s, restart: checkout }]
  consumer-restarts:
    timeline: [{ id: outage, at: 10s, crash: registry, for: 30s }, { at: 15s, restart: billing }]
expect:
  - warm-caches: ["failed(checkout) == 0", "exceptions(billing) == 0", "acked(checkout) == 2500"]
  - producer-restarts: ["failed(checkout) between 3 and 14", "exceptions(checkout, SerializationException) >= 3"]
  - consumer-restarts: ["given_up(billing) between 3 and 14", "failed(checkout) == 0"]
show:
  - valid records that the consumer skipped: given_up(billing)
plots: [end-to-end]
ask:
  - question: >-
      A producer and a consumer use a schema registry and have been running for a while. The registry crashes and is
      down for 30 s. What do the two clients see?
    variant: warm-caches
    answers:
      - send() throws until the registry is back: failed(checkout) > 0
      - the consumer cannot deserialize the records: exceptions(billing) > 0
      - no errors: ["failed(checkout) == 0", "exceptions(billing) == 0"]
    overlooked: A record carries only the id of its schema, and both clients have that schema in their caches.
    next: What happens if you deploy the producer during the outage?
    next.answer: >-
      The new process has an empty schema cache, so it cannot serialize any record. Each send() throws
      SerializationException after its retries, until the registry is back. Those records never reach Kafka unless the
      application sends them again.
