# fix: producers.p.config.acks=all | sometimes | at most 0
name: The followers freeze, and then the leader crashes
start: warm
duration: 20s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }
timeline:
  - { at: 3s, freeze: followers of t-0, for: 3s }
  - { at: 5s, crash: broker 1 }
