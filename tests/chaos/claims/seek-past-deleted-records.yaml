# The consumer would have started at offset 0, so the deleted records below its seek() count as skipped.
name: A first seek past deleted records
topics:
  b: {}
  notes: { partitions: 2, preload: { records: 20, batch: 5 } }
producers:
  p1: { topic: b, rate: 10/s }
consumers:
  browser: { assign: [notes-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 3s, delete_records: notes, before: end }
  - { seek: browser, to: 7 }
