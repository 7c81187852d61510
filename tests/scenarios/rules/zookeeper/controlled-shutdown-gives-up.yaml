name: The last in-sync replica stops after three attempts at a controlled shutdown, and stays in the ISR (ZK-10)
kafka: "3.9"
duration: 40s
cluster: { zookeeper: 3 }
topics: { t: { assignment: [[2, 3]] } }
timeline:
  - { at: 1s, shutdown: broker 3, for: 25s }
  - { id: halt, at: 5s, shutdown: broker 2, for: 28s }
expect:
  - elapsed(halt, leader(t-0) == none) between 10s and 10.5s
  - isr(t-0) == [2] at 32s
  - leader(t-0) == none at 32s
  - leader(t-0) == 2
