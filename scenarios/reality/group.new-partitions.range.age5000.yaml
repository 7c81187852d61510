# yaml-language-server: $schema=../scenario.schema.json
name: what is produced to a new partition before the consumers notice it is lost to latest and kept by earliest
about: |
  A subscriber sees new partitions at its next metadata refresh, at a random phase of metadata.max.age.ms (5000), then there is one rebalance. Until then producers
  already write: latest never reads those records, earliest reads every one of them.
# covers new-partitions.latest.range.age5000 and new-partitions.earliest.range.age5000
kafka: "4.3"
duration: 45s
topics:
  t: { partitions: 2 }
producers:
  p2: { topic: t, partition: 2, start: manual, rate: 50/s, burst: 5, config: { metadata.max.age.ms: 1000 } }
  p3: { topic: t, partition: 3, start: manual, rate: 50/s, burst: 5, config: { metadata.max.age.ms: 1000 } }
consumers:
  m: { topics: [t], members: 2, process.poll: 100ms, config: { partition.assignment.strategy: range, metadata.max.age.ms: 5000 } }
timeline:
  - { id: added, at: 12s..22s, add_partitions: t, to: 4 }
  - { start: [p2, p3] }
  - wait: delivered(m) > 0
    within: 30s
  - wait: 0.3s
  - { id: reads, wait: "first_offset(m/2, t-2) != none" }  # an earlier fetch can wait at its leader for 0.5 s
variants:
  latest: { consumers.m.config: { auto.offset.reset: latest } }
  earliest: { consumers.m.config: { auto.offset.reset: earliest } }
expect:
  # (in the third recording the brokers themselves showed the partitions 3 to 5 s late; its times count from there)
  - elapsed(added, state(m) == PreparingRebalance) < 5.5s            # the leader's refresh
  - elapsed(added, generation(m) == 2) < 8.8s            # and the other member's heartbeat: 0 to 3.1 s and one step
  - generation(m) == 2
  - rebalances(m) == 1
  - reason(m, 2) == metadata
  - assignment(m) == [[t-0, t-1], [t-2, t-3]]
  - latest: log_end(t-2) - first_offset(m/2, t-2) between 0 and 35 at reads      # it began at the log end, 50/s, half a second ago
  - earliest: first_offset(m/2, t-2) == 0
  - earliest: first_offset(m/2, t-3) == 0
  - latest: skipped(m) between 1 and 920
  - earliest: skipped(m) == 0
  - redelivered(m) == 0
  - unread(m) == 0
