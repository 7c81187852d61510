# L-21. On a real cluster, 2 of 23 keys had the same partition in both clients, and all with murmur2_random.
name: the partitioners place the same keys in 12 partitions
duration: 5s
topics: { t: { partitions: 12 } }
producers:
  java: { topic: t, key: sequence(100), rate: 100/s }
  p: { topic: t, key: sequence(100), rate: 100/s, client: librdkafka }
variants:
  crc32: {}
  murmur2: { producers.p.config.partitioner: murmur2_random }
  fnv1a: { producers.p.config.partitioner: fnv1a }
  keys-ignored: { producers.p.config.partitioner: random }
expect:
  - crc32: [split_keys(p) between 80 and 100, split_keys(java) == split_keys(p)]
  - murmur2: split_keys(p) == 0
  - fnv1a: split_keys(p) between 80 and 100
  - keys-ignored: [split_keys(p) > 90, split_keys(java) == 0]
