# The application commits the wrong offset, and no setting changes that.
# why: duplicated
# fix: none
name: The last record comes again after each restart
duration: 20s
topics: { events: {} }
producers: { app: { topic: events } }
consumers: { svc: { topics: [events], commit: none, deduplicate: id, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 5s, send: app, records: 3 }
  - { at: 10s, commit: svc/1, offsets: { events-0: 2 } }
  - { at: 15s, restart: svc }
