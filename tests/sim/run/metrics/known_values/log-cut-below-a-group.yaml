name: an unclean leader has fewer records; new ones lie where the group has been, and it is away
duration: 80s
topics: { t: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } }, __consumer_offsets: { assignment: [[3]] } }
producers: { p: { topic: t, config: { acks: 1, enable.idempotence: false } } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 5s, send: p, values: [a, b, c] }
  - { at: 10s, crash: broker 2 }
  - { at: 25s, send: p, values: [d, e, f] }
  - { at: 27s, shutdown: g/1 }
  - { at: 29s, crash: broker 1 }
  - { at: 40s, start: broker 2 }
  - { at: 60s, send: p, values: [h, i] }
  - { id: n, at: 65s, note: n }
  - { at: 66s, start: g/1 }
  - { at: 72s, send: p, values: [j, k] }
expect:
  - log_end(t-0) == 5 at n
  - committed(g, t-0) == 6 at n
  - unread(g) == 2 at n
  - values(t-0) == [a, b, c, h, i, j, k]
  - unread(g) == 0
