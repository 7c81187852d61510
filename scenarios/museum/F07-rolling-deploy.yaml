# How many rebalances does a rolling restart of four consumers cause?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: number of rebalances, rolling restart of consumers, rolling deployment, static membership, group.instance.id
# keywords: rebalance storm, avoid rebalance on restart, eager vs cooperative vs static, Kubernetes
name: Restarting N consumers causes 2N rebalances (eager), 3N (cooperative) or 0 (static)
about: |
  With the eager protocol, each restart causes one rebalance for the leave and one for the join: 8 in total. The
  cooperative protocol needs a second round for each join, 12 in total, but it pauses only the partitions that move.
  Static members (group.instance.id) cause no rebalance if they return within session.timeout.ms. If they return later,
  their partitions pause for the whole session timeout, and the group still rebalances 8 times. A static member that
  never returns is also detected only after the session timeout.
start: warm
duration: 100s
topics:
  orders: { partitions: 8 }
producers:
  checkout: { topic: orders, rate: 16/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 4, config: { partition.assignment.strategy: range } }
timeline:
  - { id: deploy, at: 20s, restart: billing, one_by_one: true, down: 5s, between: 10s }
variants:
  eager: {}
  cooperative: { consumers.billing.config.partition.assignment.strategy: cooperative-sticky }
  static: { consumers.billing.static: true }
  static-too-slow: { consumers.billing.static: true, timeline.deploy.down: 60s, duration: 310s }
expect:
  - eager: rebalances(billing) == 8
  - cooperative: rebalances(billing) == 12
  - static: [rebalances(billing) == 0, rebalance_pause(billing) between 5s and 5.3s]
  - static-too-slow: [rebalances(billing) == 8, rebalance_pause(billing) > 42s]
  - unread(billing) == 0
ask:
  - question: >-
      Four consumers of a group with the eager protocol are restarted one at a time. How many times does the group
      rebalance?
    until: deploy
    variant: eager
    answers:
      - four times: rebalances(billing) == 4
      - eight times: rebalances(billing) == 8
      - once: rebalances(billing) == 1
    overlooked: Each restart is one leave and one join, and both trigger a rebalance.
    next: How can you avoid these rebalances completely?
    next.answer: >-
      Use static membership: give each consumer its own stable group.instance.id. A consumer that returns within
      session.timeout.ms gets its old partitions back without a rebalance. Those partitions pause during the restart.
show:
  - rebalances for 4 consumers: rebalances(billing)
  - longest pause of a partition: rebalance_pause(billing)
plots:
  - Rebalances: rebalances(billing)
  - backlog
