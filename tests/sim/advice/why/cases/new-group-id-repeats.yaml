# why: duplicated
# fix: consumers.server.group=null | sometimes | at most 0
name: a new group id reads the log again
start: warm
duration: 30s
topics: { events: {} }
producers: { web: { topic: events, rate: 20/s } }
consumers: { server: { topics: [events], group: random, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 10s, restart: server, down: 2s }
