# Can Kafka replace a database?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka is not a database
about: >-
  Kafka has no query such as "the order of eve". The consumer reads the log and checks each record itself.
step:
  idea: >-
    A database finds a row by its content, with a query and an index. A broker does not look into records. A consumer
    can only choose a place in the log, by number or by time, and read on from there.
  interview: >-
    Kafka stores data durably, but it has no queries, no indexes on content and no updates in place. It usually feeds
    databases and search indexes instead of replacing them.
  try: with a consumer that knows the place
  tried: >-
    The consumer goes to the fifth record and reads only that one.
ask:
  - question: >-
      A consumer needs the order of eve and does not know its place. How many records must it read?
    until: now
    variant: original
    answers:
      - one: delivered(search) == 1
      - two: delivered(search) == 2
      - all five: delivered(search) == 5
variants:
  original: {}
  changed:
    timeline.now.to: 4
expect:
  - original:
      - delivered(search) == 5
  - changed:
      - read(search) == [eve]
settle: 0s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
consumers:
  search: { assign: [orders-0], process: manual, commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [ann, bob, cat, dan, eve] }
  - wait: 1s
  - { id: now, seek: search/1, to: 0 }
  - { poll: search/1, timeout: 5s }
