# What does a schema registry do?
# yaml-language-server: $schema=../scenario.schema.json
name: The schema registry
about: >-
  The old consumer needs the removed field. BACKWARD demands only that consumers with the new schema can read old
  records. The rule FORWARD demands that old consumers can read new records.
step:
  idea: >-
    To a broker, a value is only bytes. A schema describes their format: the fields, and which of them are required. A
    schema registry is a separate service that stores the versions of a schema. It accepts a new version only if that is
    compatible under a rule. The default rule is named BACKWARD.
  interview: >-
    A schema registry stores the schemas and checks that each change is compatible. Each record carries the id of its
    schema. With BACKWARD, I upgrade the consumers first; with FORWARD, the producers.
  try: with the consumer upgraded as well
  tried: >-
    The consumer with version 2 reads c.
ask:
  - question: >-
      Version 2 removes a required field, and the registry accepts it. Only the producer "shop" is upgraded to version
      2, and it writes c. What does the consumer "billing" do with c?
    until: now
    variant: original
    answers:
      - the consumer processes c: processed(billing) == 3
      - the consumer cannot read c: processed(billing) == 2
variants:
  original: {}
  changed:
    timeline.now.restart: [shop, billing]
expect:
  - original:
      - processed(billing) == 2
      - unreadable_offset(billing, orders-0) == 2
  - changed:
      - processed(billing) == 3
start: warm
settle: 0s
topics: { orders: { assignment: [[1]], schemas: { 2: remove required } } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, on.error: retry }
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, restart: shop, schema: 2 }
  - wait: 10s
  - { send: shop, values: [c] }
  - wait: 2s
