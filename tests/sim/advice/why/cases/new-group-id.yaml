# why: skipped
# fix: consumers.server.group=null | sometimes | at most 0
name: a new group id at each start
start: warm
duration: 40s
topics: { events: {} }
producers: { web: { topic: events, rate: 20/s } }
consumers: { server: { topics: [events], group: random } }
timeline:
  - { at: 10s, restart: server, down: 10s }
