# yaml-language-server: $schema=../scenario.schema.json
name: Who has to wait when a consumer joins?
start: warm
duration: 16s
topics:
  orders: { partitions: 3 }
producers:
  checkout: { topic: orders, rate: 2/s, key: sequence(4) }
consumers:
  shipping:
    topics: [orders]
    process: 100ms
    members: { 2: { on.revoked: 8s } }   # member 2 saves its state before it gives up a partition
    config: { partition.assignment.strategy: roundrobin }   # all variants then start with the same owners
timeline:
  - { id: fault, at: 3.9s, join: shipping }
variants:
  harm: {}
  cooperative: { consumers.shipping.config.partition.assignment.strategy: cooperative-sticky }
  sticky: { consumers.shipping.config.partition.assignment.strategy: sticky }
  static: { consumers.shipping.static: true }
  heartbeats: { consumers.shipping.config.heartbeat.interval.ms: 500 }
expect:
  - owner(shipping, orders-1) == shipping/2 at 3s
  - harm: paused_partition_seconds(shipping) > 23s
  - cooperative:
      - paused_partition_seconds(shipping) < 3.5s
      - rebalance_pause(shipping, orders-0) == 0s
      - rebalance_pause(shipping, orders-1) == 0s
      - owner(shipping, orders-1) == shipping/2 always
      - rebalances(shipping) == 2
  - sticky: paused_partition_seconds(shipping) > 23s
  - static: paused_partition_seconds(shipping) > 23s
  - heartbeats: paused_partition_seconds(shipping) > 23s
challenge:
  measure: rebalances
  setup: Consumer 2 needs 8 s to save its state before it gives up a partition.
  button: Start consumer 3
  causes:
    After their next heartbeat, the consumers give up all partitions. This is an eager rebalance.:
      time(count(assignment(shipping/1)) == 0)
    The whole group waits while consumer 2 saves its state.: time(callbacks(shipping/2, revoked) > 0)
    The partitions are assigned again.: time(count(assignment(shipping/3)) == 1)
  goal: paused_partition_seconds(shipping) < 5s
  rule: An eager rebalance takes all partitions away. A cooperative one takes only those that move.
  repairs:
    sticky:
      button: Use the sticky assignor
      explanation: >-
        This assignor returns partitions to their old owners. But the rebalance is still eager: every consumer first
        gives up all its partitions.
    cooperative:
      button: Rebalance cooperatively
      explanation: >-
        Only the partition that moves is given up. The gain is this large because consumer 2 keeps its partition, so it
        has nothing to save.
      cost: The moving partition waits for a second rebalance.
    static:
      button: Use static members
      explanation: A static member can restart without a rebalance. A new member still starts one.
    heartbeats:
      button: Send heartbeats more often
      explanation: The consumers learn of the rebalance sooner. They still wait for consumer 2.
