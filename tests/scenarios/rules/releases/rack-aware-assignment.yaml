name: before KIP-881 the range assignor ignores the racks
duration: 5s
cluster: { brokers: 2, racks: [a, b] }
topics: { t: { assignment: [[2], [1]] } }
consumers:
  g: { topics: [t], members: { 1: { config: { client.rack: a } }, 2: { config: { client.rack: b } } }, start: 0s }
variants:
  older: { kafka: "3.4" }
  newer: { kafka: "3.5" }
expect:
  - older: assignment(g/1) == [t-0]
  - newer: assignment(g/1) == [t-1]
