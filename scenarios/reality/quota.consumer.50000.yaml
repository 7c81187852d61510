# yaml-language-server: $schema=../scenario.schema.json
name: A consumer with a backlog gets about half of its quota, in one fetch every 20 s
about: |
  A fetch returns at most the quota of 10 s. The next two fetches are empty, and each has a throttle time of 10 s.
duration: 33s
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t: { assignment: [[1, 2, 3]], preload: { records: 6000, batch: 16, value.size: 1000B } }
consumers:
  reader: { assign: [t-0], start: 1s, config: { auto.offset.reset: earliest, max.partition.fetch.bytes: 1048576 } }
timeline:
  - { at: 0s, quota: reader, consumer_byte_rate: 50000 }
expect:
  - delivered(reader) between 944 and 976
  - gap(reader) between 19.8s and 20.4s
  - throttled(reader, max) between 9.9s and 10.1s
