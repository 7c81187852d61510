# What follows a wait that holds already happens; what is done every few seconds is done as often as it says, and what
# lasts until the next time is the same as if it had never ended.
name: entries that repeat, and one that has nothing to wait for
duration: 19s
topics: { t: {}, u: {} }
producers:
  p: { topic: t, rate: 100/s }
  slow: { topic: u, rate: 100/s }
  drawn: { topic: u, rate: "poisson(10/s)" }
consumers: { g: { topics: t } }
timeline:
  - { id: ready, at: 5s, wait: sent(p) > 100 }
  - { after: ready, send: p, records: 7 }
  - { every: 5s, join: g }
  - { every: 5s, degrade: slow, latency: 20ms, for: 5s }
  - { id: half, at: 9500ms, rate: drawn, to: "poisson(10/s)" }
  - { at: 19s, flush: p }
expect:
  - sent(p) == 1907
  - members(g) == 5
  - latency(slow, p50) < 50ms
  - sent(drawn) == 96 at half
  - sent(drawn) == 191               # not twice the same
