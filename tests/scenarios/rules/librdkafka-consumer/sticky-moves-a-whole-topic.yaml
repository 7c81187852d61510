name: librdkafka's cooperative-sticky gives a new member all of one topic
# L-48. The real library gave the new member all of busy, and left the old member all of quiet.
duration: 30s
topics: { busy: { partitions: 4 }, quiet: { partitions: 4 } }
consumers:
  g: { client: librdkafka, topics: [busy, quiet], config: { partition.assignment.strategy: cooperative-sticky } }
timeline: [{ at: 10s, join: g }]
expect:
  - owner(g, busy-0) == owner(g, busy-3)
  - owner(g, quiet-0) == owner(g, quiet-3)
  - owner(g, busy-0) != owner(g, quiet-0)
