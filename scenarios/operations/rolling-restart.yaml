# How do I do a rolling restart of the brokers without downtime, and what do clients notice?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: rolling restart of brokers, broker upgrade, zero downtime, controlled shutdown, under-replicated partitions
# keywords: maintenance, preferred leader election, NOT_LEADER_OR_FOLLOWER, readiness probe
name: A rolling restart is safe if each broker rejoins the ISR before the next one stops
about: |
  Restart one broker at a time, and wait until no partition is under-replicated. In a controlled shutdown, leadership
  moves to other replicas first. Producers retry after NOT_LEADER_OR_FOLLOWER, no send fails, and acks=all loses
  nothing. A restarted broker cannot register until 9 s after its last heartbeat, so it is out of every ISR for 10 s or
  more. If you wait only until its process is running, partitions fall below min.insync.replicas and reject acks=all
  writes. After the last restart, a preferred leader election restores the original leaders.
start: warm
duration: 120s
cluster: { config: { auto.leader.rebalance.enable: false } }
topics:
  orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [3, 2, 1]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 40/s, key: sequence(60), config: { acks: all } }
timeline:
  - { id: roll, at: 4s..6s, restart: [broker 1, broker 2, broker 3], down: 0.5s, one_by_one: true, between: 2s, next.when: "under_replicated() == 0" }
  - { id: done, note: all brokers have restarted }
  - { id: back, elect: orders, type: preferred }
  - { wait: 2s }
  - { id: over, note: the preferred leader election was 2 s ago }
variants:
  patient: {}
  hasty: { timeline.roll: { next.when: "alive(broker 1)" } }
expect:
  - failed(checkout) == 0
  - lost(checkout) == 0
  - duplicated(checkout) == 0
  - patient: [gap(checkout) < 2s, "errors(checkout, NOT_ENOUGH_REPLICAS) == 0", "errors(checkout, NOT_LEADER_OR_FOLLOWER) > 0"]
  - patient: ["leader(orders) == [1, 2, 1, 1, 1, 2] at done", "leader(orders) == [1, 2, 3, 1, 2, 3] at over"]
  - hasty: ["max(under_min_isr()) > 0"]
  - patient: elapsed(roll, isr_expands(orders) > 0) between 10s and 15s
  - hasty: errors(checkout, NOT_ENOUGH_REPLICAS) > 0
plots: [availability]
ask:
  - question: >-
      Brokers are restarted one by one, each as soon as the previous broker's process is running. The topic has three
      replicas and min.insync.replicas=2. What happens?
    until: roll
    variant: hasty
    answers:
      - acks=all writes are rejected for a while: max(under_min_isr()) > 0
      - acknowledged records are lost in a failover: lost(checkout) > 0
      - writes continue on the other two brokers: max(under_min_isr()) == 0
    overlooked: A running broker is not yet in sync. After a restart it is out of every ISR for 10 s or more.
    next: Which condition should the next restart wait for?
    next.answer: >-
      The next restart should wait until no partition is under-replicated. The restarted broker is then back in the ISR
      of all its partitions, so stopping the next broker leaves two in-sync replicas.
