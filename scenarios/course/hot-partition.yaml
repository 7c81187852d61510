# What do I do about a hot partition?
# yaml-language-server: $schema=../scenario.schema.json
name: A hot key
about: >-
  All records of one key are in one partition, so one member does all the work. More members or partitions would not
  help.
step:
  idea: >-
    A hot key has a large share of the records, such as one very large customer. Here the producer "shop" writes six
    records with the key anna. The topic has three partitions, and the group "billing" has three members. A member needs
    1 s for a record.
  interview: >-
    A hot key overloads one partition and its consumer. I choose a key with more values, or append a number to the key
    to spread it over several partitions. Its records then lose their order.
  try: with three different keys
  tried: >-
    Each member processes two records, so the group needs about 2 s.
ask:
  - question: >-
      How long does the group need for the six records?
    until: now
    variant: original
    answers:
      - about 2 s: elapsed(now, processed(billing) == 6) < 3s
      - about 6 s: elapsed(now, processed(billing) == 6) > 5.9s
variants:
  original: {}
  changed:
    timeline.now.batches: [[[anna, a]], [[greta, b]], [[hans, c]], [[anna, d]], [[greta, e]], [[hans, f]]]
expect:
  - original:
      - elapsed(now, processed(billing) == 6) > 5.9s
  - changed:
      - elapsed(now, processed(billing) == 6) < 3s
show:
  - time for the six records: elapsed(now, processed(billing) == 6)
start: warm
settle: 0s
topics: { orders: { assignment: [[1], [2], [3]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, members: 3, process: 1s }
timeline:
  - wait: 1s
  - { id: now, send: shop, batches: [[[anna, a]], [[anna, b]], [[anna, c]], [[anna, d]], [[anna, e]], [[anna, f]]] }
  - wait: 8s
