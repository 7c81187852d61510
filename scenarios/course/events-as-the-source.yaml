# What is event sourcing?
# yaml-language-server: $schema=../scenario.schema.json
name: Event sourcing
about: >-
  Retention has deleted the older events, so the balance is wrong. Compaction would also remove events of the same
  account.
step:
  idea: >-
    With event sourcing, the events are the primary data. An application computes the current state, such as the balance
    of an account, by reading them in order. Here the topic has the default kind of cleanup, with a retention of one
    minute.
  interview: >-
    Event sourcing stores every change as an event, and derives the state by replay. In Kafka it needs unlimited
    retention and the entity as the key. Snapshots keep the replay short.
  try: with retention.ms=-1, which means no limit
  tried: >-
    The service reads the whole history and can compute the balance.
ask:
  - question: >-
      Two minutes later the shop writes +5, and a new service reads the topic from its beginning to compute the balance.
      Which events does it get?
    until: now
    variant: original
    answers:
      - all four: delivered(balance) == 4
      - only +5: delivered(balance) == 1
variants:
  original: {}
  changed:
    topics.account.config.retention.ms: -1
expect:
  - original:
      - delivered(balance) == 1
  - changed:
      - delivered(balance) == 4
settle: 0s
cluster: { config: { log.retention.check.interval.ms: 10s } }
topics: { account: { assignment: [[1]], config: { retention.ms: 1min } } }
producers: { shop: { topic: account } }
consumers:
  balance: { assign: [account-0], commit: none, start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: ["+50", "-20", "+10"] }
  - wait: 1s
  - { id: now, note: two minutes pass }
  - wait: 2min
  - { send: shop, values: ["+5"] }
  - { start: balance }
  - wait: 2s
