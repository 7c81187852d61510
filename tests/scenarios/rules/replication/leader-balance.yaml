name: before 4.0 the preferred leader is elected one interval after the imbalance begins
# R2.47.
kafka: "3.9"
duration: 40s
cluster: { config: { leader.imbalance.check.interval.seconds: 20 } }
topics: { t: { assignment: [[1, 2, 3]] } }
timeline:
  - { at: 10s, restart: broker 1 }
expect:
  - time(elections(t-0) == 2) between 30s and 30.2s
