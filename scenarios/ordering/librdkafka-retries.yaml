# Do the default settings keep the order and avoid duplicates in Python, Go and .NET, as they do in Java?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: librdkafka, confluent-kafka, Python, Go, .NET, Node.js, enable.idempotence default, retries and ordering
# keywords: max.in.flight 1, out-of-order messages, Java beside librdkafka
name: librdkafka is not idempotent by default, so its retries reorder records
about: |
  No. The Java producer is idempotent by default, and librdkafka is not. Here the leader rejects requests for a moment,
  while later requests are already on their way. librdkafka retries the rejected records after the leader has written
  the later ones. Even max.in.flight=1 does not help, because librdkafka builds the next request while the first is in
  flight and sends it before the retry. Only enable.idempotence=true keeps the order.
start: warm
duration: 20s
topics: { orders: { assignment: [[1, 2]] } }
producers: { checkout: { topic: orders, rate: 50/s, client: librdkafka } }
timeline:
  - { at: 0s, degrade: checkout, latency: 100ms }
  - { at: 1s, shutdown: broker 2 }
  - { id: reject, at: 15s, alter_config: orders, set: { min.insync.replicas: 2 } }
  - { when: "errors(checkout) > 0", alter_config: orders, set: { min.insync.replicas: 1 } }
variants:
  java: { producers.checkout.client: java }
  librdkafka: {}
  one-in-flight: { producers.checkout.config.max.in.flight: 1 }
  idempotent: { producers.checkout.config.enable.idempotence: true }
expect:
  - errors(checkout, NOT_ENOUGH_REPLICAS) > 0
  - lost(checkout) == 0
  - java: reordered(checkout) == 0
  - librdkafka: reordered(checkout) > 0
  - one-in-flight: reordered(checkout) > 0
  - idempotent: reordered(checkout) == 0
plots: ordering
ask:
  - question: >-
      A Python producer (librdkafka) has max.in.flight=1 and otherwise default settings. The leader rejects one request,
      and the producer retries it. What is in the log?
    until: reject
    variant: one-in-flight
    answers:
      - all records, in order: [reordered(checkout) == 0, lost(checkout) == 0, failed(checkout) == 0]
      - all records, some out of order: [reordered(checkout) > 0, lost(checkout) == 0, failed(checkout) == 0]
      - all but the rejected records: failed(checkout) > 0
    overlooked: max.in.flight limits the requests that are sent, not those that are built and wait for the connection.
    next: What does idempotence cost librdkafka on a link with a long round trip?
    next.answer: >-
      Idempotence costs latency, because librdkafka then usually sends only one batch per partition and round trip.
      Records wait for the previous response, and the batches get larger. The throughput of a partition is limited to
      about one batch per round trip.
