name: the log is gone, and the group's committed offset is above its new end
duration: 60s
topics: { t: { assignment: [[1]] }, __consumer_offsets: { assignment: [[2, 3]] } }
producers:
  p: { topic: t, rate: 10/s, stop: 10s }
  q: { topic: t, rate: 10/s, start: 40s, stop: 45s }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
  l: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 18s, shutdown: l }
  - { at: 20s, crash: broker 1, for: 8s }
  - { at: 22s, lose_data: broker 1, all: true }
expect:
  - lost(p) == 100
  - delivered(g) == 150
  - unread(g) == 0
  - unread(l) == 50
