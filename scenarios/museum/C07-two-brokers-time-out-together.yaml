# Two brokers crash at the same time. Can the controller elect one of them as a leader?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: dead broker elected leader, leader epoch rises twice, two brokers fail at once, fencing order
# keywords: several brokers time out together, double leader election, rack failure
name: The controller fences brokers one by one, so it can elect a broker that is already dead
about: |
  Yes. Brokers 1 and 2 crash together. The controller fences one broker at a time, and each fencing has its own leader
  elections. At the first fencing, the other dead broker is still unfenced and in the ISR, so it is elected. Its own
  fencing then moves the leadership to broker 3. Partition 0 prefers broker 1 and then 2, and partition 1 prefers 2 and
  then 1. In either order of fencing, one partition therefore has two elections for one outage. No record is lost.
start: warm
duration: 20s
topics:
  orders: { assignment: [[1, 2, 3], [2, 1, 3]] }
producers:
  checkout: { topic: orders, rate: 5/s, key: uniform(20) }
timeline:
  - { id: outage, at: 5s, crash: [broker 1, broker 2] }
expect:
  - elections(orders) == 3 at 19s
  - leader(orders-0) == 3 at 19s
  - leader(orders-1) == 3 at 19s
  - lost() == 0
show:
  - leader elections of orders-0: elections(orders-0)
  - leader elections of orders-1: elections(orders-1)
  - time until dead broker 2 leads orders-0: elapsed(outage, leader(orders-0) == 2)
  - time until dead broker 1 leads orders-1: elapsed(outage, leader(orders-1) == 1)
plots:
  - Leader (broker ID), orders-0: leader(orders-0)
  - Leader (broker ID), orders-1: leader(orders-1)
  - Leader elections, orders-0: elections(orders-0)
  - Leader elections, orders-1: elections(orders-1)
ask:
  - question: >-
      One partition has the replicas 1, 2, 3, and another has 2, 1, 3. Brokers 1 and 2 crash at the same time. How many
      leader elections follow in total?
    until: outage
    answers:
      - three, because one partition first gets a dead leader: elections(orders) == 3
      - two, because both partitions go directly to broker 3: elections(orders) == 2
      - four, because both partitions first get a dead leader: elections(orders) == 4
    overlooked: The controller treats a broker as alive until it has fenced that broker.
    next: What would change if the replicas of both partitions had broker 3 in second place?
    next.answer: >-
      There would be only two elections, one per partition. The controller picks the first unfenced in-sync replica in
      the assignment, which is then broker 3. No dead broker is elected.
