# What does a transactional producer add?
# yaml-language-server: $schema=../scenario.schema.json
name: Transactions
about: >-
  The aborted records stay in the log, and the consumer skips them. The markers take offsets, but poll() never returns
  them.
step:
  idea: >-
    A producer with a transactional.id can group writes, also to several partitions, into a transaction. It then commits
    or aborts all of them. The broker appends a transaction marker with the outcome. A consumer with the isolation level
    read_committed receives only records of committed transactions.
  interview: >-
    Idempotence removes duplicates from retries. Transactions add atomic writes to several partitions, and a new
    instance with the same transactional.id fences the old one, which then cannot write. Consumers must use
    read_committed, which is not the default.
  try: with the default, read_uncommitted
  tried: >-
    The consumer also receives the aborted records a and b.
ask:
  - question: >-
      The shop has written a and b in an open transaction. It aborts that one, and commits another with c. What does a
      read_committed consumer receive?
    until: now
    variant: original
    answers:
      - a, b and c: read(billing) == [a, b, c]
      - only c: read(billing) == [c]
      - nothing: delivered(billing) == 0
variants:
  original: {}
  changed:
    consumers.billing.config.isolation.level: read_uncommitted
expect:
  - original:
      - read(billing) == [c]
      - values(orders-0) == [a, b, c]
  - changed:
      - read(billing) == [a, b, c]
settle: 0s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders, config: { transactional.id: shop } } }
consumers:
  billing: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
timeline:
  - { begin: shop }
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, abort: shop }
  - { send: shop, values: [c], transaction: commit }
  - wait: 1s
