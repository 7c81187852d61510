# An answer that was dealt with ends the next wait at once (ConsumerNetworkClient), so positions are checked and read
# from within milliseconds: in 21 assignments of a real cluster the first records came after 4 to 15 ms.
name: how long from an assignment to the first records
duration: 30s
topics: { t: { partitions: 4 } }
producers:
  p: { topic: t, rate: 400/s, partition: round_robin }
consumers:
  m: { topics: [t], members: 2, config: { partition.assignment.strategy: range, heartbeat.interval.ms: 1000 } }
timeline:
  - { at: 12s..13s, join: m }
expect:
  - pause_part(m, first_fetch) < 20ms
