# My service puts a random UUID into its group.id. What happens to the records that arrive during a restart?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: random group.id, UUID group id, group id changes, host name in group.id, new consumer group at each start
# keywords: messages missed during a restart, reads everything again after a restart
name: A new group.id at each start skips or repeats records
about: |
  The service never gets them. Committed offsets belong to a group.id, and the new id has none. So auto.offset.reset
  decides where the service starts. With latest, it skips what arrived while it was stopped and while its new group
  formed. With earliest, it reads the whole log again. With a stable id, it continues at its committed offset.
start: warm
duration: 40s
topics:
  orders: {}
producers:
  checkout: { topic: orders, rate: 20/s }
consumers:
  billing: { topics: [orders], group: random }
timeline:
  - { id: deploy, at: 10s, restart: billing, down: 10s }
variants:
  latest: {}
  earliest: { consumers.billing.config.auto.offset.reset: earliest }
  stable-id: { consumers.billing.group: billing }
expect:
  - latest: [skipped(billing) between 255 and 270, redelivered(billing) == 0]  # 13 s at 20 records a second
  - earliest: [skipped(billing) == 0, redelivered(billing) between 195 and 205]
  - stable-id: [skipped(billing) == 0, redelivered(billing) == 0]
show:
  - records skipped: skipped(billing)
  - records delivered again: redelivered(billing)
plots: [delivery]
ask:
  - question: >-
      A service commits its offsets, stops cleanly, and starts 10 s later with a new group.id. It has the default
      auto.offset.reset. What happens to the records of these 10 s?
    until: deploy
    variant: latest
    answers:
      - it skips them: skipped(billing) >= 200
      - it reads them after the restart: skipped(billing) == 0
    overlooked: The offsets that the service committed belong to its former group.id.
    next: Each instance must get all records, for example to fill its cache. Which group.id should it have?
    next.answer: >-
      Each instance needs an id of its own that survives a restart, such as the name of its pod in a StatefulSet. An
      instance that rebuilds its cache at each start can instead use assign() and read from the beginning.
