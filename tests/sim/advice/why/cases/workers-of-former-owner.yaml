# why: reordered
# fix: consumers.g.on.revoked=null | other_harm | at most 0
name: the workers keep their backlog when the listener commits it
start: warm
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s, key: uniform(8), count: 150 } }
consumers: { g: { topics: [t], process: 500ms, workers: 2, commit: sync, on.revoked: commit } }
timeline:
  - { at: 10s, join: g }
