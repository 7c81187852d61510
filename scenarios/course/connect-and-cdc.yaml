# What are Kafka Connect and change data capture?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka Connect and change data capture
about: >-
  A connector stores its place only from time to time. It starts again from the last stored place, so it repeats a and
  b.
step:
  idea: >-
    Kafka Connect runs connectors, which are ready-made programs that copy data. A source connector copies data into
    Kafka, and a sink connector copies it out. Change data capture (CDC) uses a source connector to publish each change
    from the log of a database. A connector stores its place in that log. Here the topic "database" stands for that log.
  interview: >-
    Kafka Connect moves data between Kafka and other systems by configuration instead of code. CDC streams the changes
    of a database, so the application does not have to write to both. Connectors are at-least-once by default.
  try: with a connector that stores its place after each change
  tried: >-
    The connector reads c again, but it writes each change once. A crash after a write and before it stores its place
    can still repeat one change.
ask:
  - question: >-
      The connector has copied two changes and has not stored its place yet. It crashes and restarts. What does the
      topic "changes" contain in the end?
    until: now
    variant: original
    answers:
      - a, b, c: values(changes-0) == [a, b, c]
      - a, b, a, b, c: values(changes-0) == [a, b, a, b, c]
      - a, b: values(changes-0) == [a, b]
variants:
  original: {}
  changed:
    pipelines.connector.config.max.poll.records: 1
expect:
  - original:
      - values(changes-0) == [a, b, a, b, c]
  - changed:
      - values(changes-0) == [a, b, c]
start: warm
settle: 0s
topics: { database: { assignment: [[1]] }, changes: { assignment: [[1]] } }
producers: { shop: { topic: database } }
pipelines:
  connector:
    from: [database]
    to: changes
    process: 1s
    config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline:
  - { send: shop, batches: [[[null, a], [null, b], [null, c]]] }  # one batch, so one poll() returns all three
  - wait: log_end(changes-0) == 2
  - wait: 500ms
  - { id: now, crash: connector, for: 1s }
  - wait: 20s
