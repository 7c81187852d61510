name: a group is deleted while a transaction holds an offset of it
# OffsetMetadataManager.deleteAllOffsets writes tombstones for pending transactional offsets too; replay() drops them.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p } }
consumers:
  g: { assign: [t-0], config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - wait: producer_epoch(p) == 0
  - { begin: p }
  - { send_offsets: p, group: g, offsets: { t-0: 10 }, gets: ok }
  - { delete_group: g, gets: ok }
  - { wait: 1s }
  - { commit: p, gets: ok }
  - { wait: 1s }
expect:
  - committed(g, t-0) == none
