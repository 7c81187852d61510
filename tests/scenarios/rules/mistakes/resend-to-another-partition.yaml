name: a copy in another partition is a duplicate
start: warm
duration: 20s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, client: librdkafka, rate: await(1), count: 1, start: 2s, resend.after: 1s } }
consumers: { g: { topics: [t], deduplicate: id } }
timeline:
  - { at: 1s, hold: Produce response, for: 8500ms }
expect:
  - sent(p) == 8
  - in_log(p) == 1
  - duplicated(p) == 7
  - deduplicated(g) == 7
