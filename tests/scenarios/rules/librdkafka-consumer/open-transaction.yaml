name: librdkafka reads only committed records by default, so an open transaction stops it
about: |
  L-31. The real consumer received the 100 committed records, and then 641 records of the other producer after 63.5 s.
duration: 80s
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p } }
  other: { topic: t, rate: 10/s, start: manual }
consumers:
  g: { topics: [t], start: 0s, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1s, send: p, records: 100, transaction: abort }
  - { send: p, records: 100, transaction: commit }
  - { begin: p }
  - { id: open, send: p, records: 1 }
  - { start: other }
  - { id: waiting, at: 51s, note: the transaction is still open }
variants:
  java: {}
  librdkafka: { consumers.g.client: librdkafka }
expect:
  - java:
      - delivered(g) > 650 at waiting
      - aborted_reads(g) == 101
  - librdkafka:
      - delivered(g) == 100 at waiting
      - elapsed(open, delivered(g) > 690) between 60s and 70.5s
      - aborted_reads(g) == 0
