name: before KIP-320 a consumer does not notice a truncation below its position
# C-25. The consumer has read a to d. The new leader has a, and then gets w to z.
cluster: { zookeeper: 3, config: { replica.lag.time.max.ms: 2000 } }
topics: { t: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } } }
producers:
  p: { topic: t, config: { acks: all } }
consumers:
  g: { assign: [t-0], commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { at: 2s, cut: broker 2, from: broker 1 }
  - { send: p, values: [b, c, d], gets: ok }
  - { wait: delivered(g) == 4 }
  - { id: pause, freeze: g/1 }
  - { crash: broker 1 }
  - { wait: leader(t-0) == 2 }
  - { send: p, values: [w, x, y, z], gets: ok }
  - { thaw: g/1 }
  - { wait: 5s }
variants:
  older: { kafka: 2.2 }
  newer: { kafka: 2.3 }
expect:
  - older: read(g) == [a, b, c, d, z]
  - newer: read(g) == [a, b, c, d, w, x, y, z]
