# What is Kafka Streams?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka Streams
about: >-
  The application reads the changelog into its store before it processes new records. For a large store, that takes a
  long time.
step:
  idea: >-
    Kafka Streams is a Java library that filters, joins and aggregates topics. It keeps results, such as a count for
    each key, in a local state store. It also writes each update of the store to a compacted changelog topic. Here the
    application counter has forwarded three clicks, and its changelog shows the counts.
  interview: >-
    Kafka Streams is a library for stream processing that scales as a consumer group. Its state is local and is backed
    by a changelog topic. It supports exactly-once from topic to topic.
  try: with a disk that survives the restart
  tried: >-
    The store is still there, so nothing has to be restored.
ask:
  - question: >-
      The application restarts on a new machine with an empty disk. What happens to its counts?
    until: now
    variant: original
    answers:
      - they start again at 0: undercounted(counter) > 0
      - they are restored from the changelog: restored_records(counter) == 3
variants:
  original: {}
  changed:
    pipelines.counter.state.store.persistent: true
expect:
  - original:
      - restored_records(counter) == 3
      - undercounted(counter) == 0
  - changed:
      - restored_records(counter) == 0
show:
  - records restored from the changelog: restored_records(counter)
settle: 0s
topics: { clicks: { assignment: [[1]] }, forwarded: { assignment: [[1]] }, counter-changelog: { assignment: [[1]] } }
producers: { web: { topic: clicks } }
pipelines:
  counter:
    from: [clicks]
    to: forwarded
    state.store: { persistent: false }
    config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline:
  - { send: web, batches: [[[anna, a]], [[ben, b]], [[anna, c]]] }
  - wait: 10s
  - { id: now, restart: counter, down: 1s }
  - wait: 20s
