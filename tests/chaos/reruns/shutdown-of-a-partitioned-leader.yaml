# The leader misses the election because of the network partition. Its shutdown waits, and is no cause of the loss.
name: shutdown of a partitioned leader
duration: 30s
topics:
  t: { assignment: [[2, 3, 1]] }
producers:
  p: { topic: t, rate: 100/s, config: { acks: 1 } }
timeline:
  - { at: 2s, partition: [[broker 1, broker 3, controller], [broker 2]], for: 12s }
  - { at: 6s, shutdown: broker 2, for: 6s }
