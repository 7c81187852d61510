# Why does a broker lead no partitions after a rolling restart?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: leader imbalance, leader skew, preferred leader election, auto.leader.rebalance.enable
# keywords: leader.imbalance.check.interval.seconds, restarted broker gets no traffic
name: The broker that restarts last leads nothing until a preferred leader election
about: |
  A broker gives up its leaderships when it stops, and it returns as a follower. After a rolling restart, the last
  broker therefore leads nothing. The controller moves leadership back to the preferred replicas every 300 s
  (leader.imbalance.check.interval.seconds). With auto.leader.rebalance.enable=false, the imbalance stays until an
  admin client requests an election.
duration: 400s
topics:
  orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [3, 2, 1]] }
timeline:
  - { id: roll, at: 2s, restart: all brokers, one_by_one: true, next.when: "under_replicated() == 0" }
  - { id: done, note: all brokers have restarted }
variants:
  automatic: {}
  disabled: { cluster.config: { auto.leader.rebalance.enable: false } }
expect:
  - leads(broker 3) == 0 at done
  - automatic: leader(orders) == [1, 2, 3, 1, 2, 3]
  - disabled: [leads(broker 1) == 4, leads(broker 2) == 2, leads(broker 3) == 0]
show:
  - partitions that broker 3 leads after the restarts: leads(broker 3) at done
  - partitions that broker 3 leads after 400 s: leads(broker 3)
plots:
  - Partitions led, broker 1: leads(broker 1)
  - Partitions led, broker 2: leads(broker 2)
  - Partitions led, broker 3: leads(broker 3)
ask:
  - question: Three brokers lead two partitions each. You restart them in turn. What does the last one lead when it is in sync again?
    until: roll
    variant: automatic
    answers:
      - nothing: leads(broker 3) == 0 at done
      - its two partitions again: leads(broker 3) == 2 at done
      - all six partitions: leads(broker 3) == 6 at done
    overlooked: Rejoining the ISR does not start a leader election.
    next: Why does Kafka not move the leadership back at once?
    next.answer: >-
      Rejoining the ISR does not trigger an election. The controller moves leadership back in a periodic check, every
      300 s by default. Each leader change briefly interrupts clients, and the current leader is still working.
