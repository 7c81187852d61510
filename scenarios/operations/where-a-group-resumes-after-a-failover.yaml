# Where does a consumer group resume after a failover to a second cluster?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: MirrorMaker 2, MM2, offset translation, checkpoint, offset sync, sync.group.offsets.enabled, failover
# keywords: disaster recovery, RemoteClusterUtils, consumer migration, second cluster
name: Committed offsets do not follow a group to the second cluster by default
about: |
  Committed offsets belong to one cluster. MirrorMaker 2 translates them into checkpoints every 60 s, but by default it
  does not commit the checkpoints in the second cluster. The group then starts where auto.offset.reset says. With
  `latest` it skips the records that producers have already written there. With `earliest` it reads all 80 s again. A
  group that resumes from the newest checkpoint reads the records since that checkpoint again. Frequent checkpoints
  reduce these redeliveries, but they do not remove them.
start: warm
duration: 95s
topics:
  orders: {}
producers:
  checkout: { topic: orders, rate: 100/s }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: earliest } }
mirror: { topics: [orders], groups: [billing] }
timeline:
  - { id: disaster, at: 80s, power_loss: all brokers }
  - { id: switch, at: 85s, fail_over: [checkout, billing] }
variants:
  latest: { consumers.billing.config.auto.offset.reset: latest }
  earliest: {}
  checkpoint: { timeline.switch.offsets: translated }
  synced-every-5s:
    mirror.config: { sync.group.offsets.enabled: true, sync.group.offsets.interval.seconds: 5, emit.checkpoints.interval.seconds: 5 }
expect:
  - latest: [skipped(billing) between 290 and 310, redelivered(billing) == 0]
  - earliest: [skipped(billing) == 0, redelivered(billing) between 7950 and 8000]
  - checkpoint: [skipped(billing) == 0, redelivered(billing) between 1950 and 3300]
  - synced-every-5s: [skipped(billing) == 0, redelivered(billing) between 450 and 1150]
ask:
  - question: The group resumes from the newest checkpoint of MirrorMaker 2. What happens?
    until: disaster
    variant: checkpoint
    answers:
      - it receives some records again: redelivered(billing) between 1 and 5000
      - it continues exactly where it stopped: processed(billing) == acked(checkout)
      - it skips records: skipped(billing) > 0
    overlooked: A checkpoint is up to 60 s old, and the translation of an offset always rounds down.
    next: What must the application do to make these redeliveries harmless?
    next.answer: >-
      The application must process records idempotently, for example by storing a unique ID from each record together
      with the result. It cannot deduplicate by offset, because offsets can differ between the two clusters.
plots: [skipped, redelivered]
