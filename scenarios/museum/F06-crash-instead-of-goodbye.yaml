# One of ten consumers crashes instead of shutting down. Which partitions pause, and for how long?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: session.timeout.ms, crash vs graceful shutdown, kill -9, SIGKILL, no LeaveGroup, consumer failure detection
# keywords: 45 seconds, missed heartbeats, OOMKilled
name: A crashed consumer's partitions pause for the session timeout; the others briefly
about: |
  A crashed consumer sends no LeaveGroup request. Its two partitions are not consumed until session.timeout.ms (45 s)
  has passed since its last heartbeat. The other consumers keep consuming during that time. The coordinator then starts
  an eager rebalance, which pauses all consumers for at most about 3 s (heartbeat.interval.ms), as after a graceful
  shutdown.
start: warm
duration: 90s
topics:
  orders: { partitions: 20 }
producers:
  checkout: { topic: orders, rate: 40/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 10, config: { partition.assignment.strategy: range } }
timeline:
  - { id: kill, at: 30s, crash: billing/10 }
expect:
  - rebalances(billing) == 1
  - reason(billing, 2) == expired
  - elapsed(kill, state(billing) == PreparingRebalance) between 41.9s and 45.2s
  - rebalance_pause(billing) between 41.9s and 48.3s        # the crashed consumer's two partitions
  - rebalance_pause(billing, orders-0) < 3.2s
  - paused_partition_seconds(billing) between 85s and 150s
  - unread(billing) == 0
ask:
  - question: One of ten consumers crashes. How long do the partitions of the other nine pause?
    until: kill
    answers:
      - not at all, only its own partitions move: rebalances(billing) == 0
      - 45 s, until its session times out: rebalance_pause(billing, orders-0) > 40s
      - up to 3 s, during one eager rebalance: rebalance_pause(billing, orders-0) < 3.2s
    overlooked: The others keep consuming until the session times out. They pause only for the rebalance that follows.
    next: How long do the partitions of the crashed consumer pause?
    next.answer: >-
      They pause for about 45 s. The coordinator waits until session.timeout.ms has passed since the last heartbeat. The
      rebalance then takes up to 3 s more.
plots: [ownership]
