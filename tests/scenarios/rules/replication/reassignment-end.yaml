name: from 3.8 to 4.2 a reassignment waits for a dead replica that it keeps
# R2.49, KAFKA-15665, KAFKA-19975.
duration: 20s
cluster: { brokers: 4 }
topics: { t: { assignment: [[1, 2, 3]] } }
timeline:
  - { at: 1s, crash: broker 2 }
  - { at: 13s, reassign: t-0, to: [1, 2, 4], gets: ok }
variants:
  added: { kafka: "3.7" }
  every: { kafka: "4.2" }
  newest: {}
expect:
  - added: ["replicas(t-0) == [1, 2, 4] at 19s"]
  - every: ["replicas(t-0) == [1, 2, 4, 3] at 19s"]
  - newest: ["replicas(t-0) == [1, 2, 4] at 19s"]
