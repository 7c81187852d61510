# How many partitions does the loss of one rack block, with and without broker.rack?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: rack awareness, broker.rack not set, availability zone outage, replica placement, nine brokers in three racks
name: Without broker.rack, the loss of a rack blocks some partitions
about: |
  None with broker.rack, and some without it. Nine brokers stand in three racks, and brokers 1 to 3 fail together. If
  the controller knows the racks, each partition has one replica in each rack and keeps two in-sync replicas. If it does
  not, some partitions have two or three replicas in the failed rack. With two, a partition falls below
  min.insync.replicas=2 and rejects acks=all writes. With three, it has no leader.
duration: 20s
settle: 0s
cluster: { brokers: 9 }
topics:
  orders: { partitions: 90, config: { min.insync.replicas: 2 } }
timeline:
  - { id: outage, at: 2s, crash: [broker 1, broker 2, broker 3] }
variants:
  rack-aware: { cluster.racks: { a: [1, 2, 3], b: [4, 5, 6], c: [7, 8, 9] } }
  no-racks: {}
expect:
  - rack-aware: [under_replicated() == 90, under_min_isr() == 0]
  - no-racks: under_min_isr() between 1 and 45
ask:
  - question: >-
      Nine brokers stand in three racks, but broker.rack is not set. A topic has 90 partitions with three replicas and
      min.insync.replicas=2. One rack fails. How many partitions cannot accept acks=all writes?
    until: outage
    variant: no-racks
    answers:
      - some, because they had several replicas in that rack: under_min_isr() between 1 and 45
      - none, because three replicas tolerate one failure: under_min_isr() == 0
      - all of them: under_min_isr() == 90
    overlooked: The controller spreads replicas over racks only if each broker reports its rack.
    next: Does setting broker.rack later move the existing replicas?
    next.answer: >-
      No. The controller uses broker.rack only when it places new partitions. You must move the existing replicas with a
      reassignment, for example with kafka-reassign-partitions.sh.
plots: [availability]
show:
  - under-replicated partitions: under_replicated()
  - partitions below min.insync.replicas: under_min_isr()
