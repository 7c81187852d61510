name: Before Kafka 3.4, a reassignment of any partition suspends the election of preferred leaders (ZK-11)
duration: 45s
cluster: { brokers: 4, zookeeper: 3, config: { leader.imbalance.check.interval.seconds: 5 } }
topics:
  t: { assignment: [[2, 3]] }
  moved: { assignment: [[1]] }
timeline:
  - { at: 1s, hold: Fetch request, from: broker 4, for: 29s }
  - { at: 1s, reassign: moved-0, to: [4], gets: ok }
  - { at: 2s, restart: broker 2 }
variants:
  suspended: { kafka: "3.3" }
  independent: { kafka: "3.4" }
expect:
  - suspended: leader(t-0) == 3 at 29s
  - independent: leader(t-0) == 2 at 29s
  - isr(t-0) == [2, 3] at 20s
  - replicas(moved-0) == [4] at 35s
  - leader(t-0) == 2 at 44s
