name: an application misses exactly the records of its topics that another application of its group receives
start: warm
duration: 10s
topics: { t: { partitions: 3 }, u: {} }
producers:
  p: { topic: t, rate: 30/s, partition: round_robin }
  q: { topic: u, rate: 10/s }
consumers:
  a: { topics: [t], group: g, members: 2 }
  b: { topics: [t, u], group: g }
variants:
  shared: {}
  joined-by-name: { consumers.a.group: a, consumers.b.group: a }
  separate: { consumers.b.group: b }
expect:
  - shared: [missed(a) == 100, missed(b) == 200, missed(g) == 300, delivered(b) == 200, delivered(g) == 400]
  - shared: [delivered(a/2) == 100, delivered(g/3) == 200, skipped(g) == 0]
  - joined-by-name: [missed(a/1) == 100, missed(b) == 200, missed(a) == 300]
  - separate: [missed(a) == 0, missed(b) == 0, delivered(g) == 300, delivered(b) == 400]
