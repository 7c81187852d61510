# The group starts after the deleted records. A seek() back to them and the reset that follows skip nothing.
name: A seek below the start of the group
topics:
  notes: { preload: { records: 20, batch: 5 } }
consumers:
  browser: { assign: [notes-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 3s, delete_records: notes, before: end }
  - { at: 5s, poll: browser, timeout: 1s }
  - { seek: browser, to: 7 }
  - { poll: browser, timeout: 1s }
