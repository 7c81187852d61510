# What is Kafka Streams?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka Streams
about: >-
  The application restores its store from the whole changelog before it processes new records. It also reads anna:1,
  because compaction skips the active segment. For a large store, restoring takes a long time.
step:
  idea: >-
    Kafka Streams is a Java library for stream processing: it computes results from records as they arrive. It keeps
    them in a state store, a table on its own machine. It also writes each update of the store to a compacted topic, the
    changelog. Here the application "counter" counts clicks for each key and forwards them.
  interview: >-
    Kafka Streams is a library for stream processing that scales as a consumer group. Its state is local and can be
    restored from a changelog topic. It supports exactly-once from topic to topic.
  try: with a disk that survives the restart
  tried: >-
    The store is still there, so nothing has to be restored.
ask:
  - question: >-
      The application restarts on a new machine with an empty disk. How many records of the changelog does it read?
    until: now
    variant: original
    answers:
      - none: restored_records(counter) == 0
      - two, one for each key: restored_records(counter) == 2
      - all three: restored_records(counter) == 3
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
start: warm
settle: 0s
topics:
  clicks: { assignment: [[1]] }
  forwarded: { assignment: [[1]] }
  counter-changelog: { assignment: [[1]], config: { cleanup.policy: compact } }
producers: { web: { topic: clicks } }
pipelines:
  counter:
    from: [clicks]
    to: forwarded
    state.store: { persistent: false }
    config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline:
  - { send: web, batches: [[[anna, a]], [[ben, b]], [[anna, c]]] }
  - wait: 1s
  - { id: now, restart: counter, down: 1s }
  - wait: 20s
