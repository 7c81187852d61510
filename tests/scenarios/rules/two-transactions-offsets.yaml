name: two open transactions commit offsets of one group, the later record's ends first
# OffsetMetadataManager.replayEndTransactionMarker keeps the offset whose record lies later in __consumer_offsets.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p } }
  q: { topic: t, config: { transactional.id: q } }
consumers:
  g: { assign: [t-0], config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - wait: producer_epoch(p) == 0
  - wait: producer_epoch(q) == 0
  - { begin: p }
  - { begin: q }
  - { send_offsets: p, group: g, offsets: { t-0: 10 }, gets: ok }
  - { send_offsets: q, group: g, offsets: { t-0: 20 }, gets: ok }
  - { commit: q, gets: ok }
  - { wait: 1s }
  - { id: first, commit: p, gets: ok }
  - { wait: 1s }
expect:
  - committed(g, t-0) == 20 at first
  - committed(g, t-0) == 20        # Kafka: 10 has the smaller record offset and is skipped
