# KafkaRaftClient: if the stored leader does not respond, an observer asks other voters for the leader.
name: a broker that starts finds the active controller among the voters
duration: 40s
cluster: { controllers: 5 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 2s, shutdown: broker 3 }
  - { at: 6s, crash: [controller 101, controller 102] }
  - { id: back, at: 20s, start: broker 3 }
expect:
  - controller() in [103, 104, 105]
  - elapsed(back, not fenced(broker 3)) < 6s
  - isr(t-0) == [1, 2, 3]
