name: the pause in a listener ends with the run, or when another member gets the partition
start: warm
duration: 40s
settle: 0s
topics: { t: { partitions: 2 } }
consumers:
  open: { topics: [t], on.revoked: 100s, config: { partition.assignment.strategy: cooperative-sticky } }
  removed:
    topics: [t]
    members: { 1: { on.revoked: 100s } }
    config: { group.protocol: consumer, max.poll.interval.ms: 10000 }
  first: { topics: [t], start: 5s, on.assigned: 2s }
timeline:
  - { at: 5s, join: open }
  - { at: 5s, join: removed }
expect:
  - rebalance_pause(open, t-0) between 32s and 35s
  - rebalance_pause(open, t-1) == rebalance_pause(open, t-0)
  - rebalance_pause(removed, t-0) between 9s and 15.5s
  - rebalance_pause(removed, t-1) between 9s and 15.5s
  - paused_partition_seconds(first) == 0s
