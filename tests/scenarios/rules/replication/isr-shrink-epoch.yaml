name: before 3.6 the KRaft controller raises the leader epoch when the ISR shrinks
# R2.24, KAFKA-15021.
duration: 20s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 2s, crash: broker 3 }
variants:
  older: { kafka: "3.5" }
  newer: { kafka: "3.6" }
expect:
  - gap(p) < 10.5s
  - older: leader_epoch(t-0) == 1
  - newer: leader_epoch(t-0) == 0
