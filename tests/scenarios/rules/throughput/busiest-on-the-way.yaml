name: the degraded link of a follower limits a producer, although it is idle between two requests
duration: 3s
settle: 0s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 20000/s, value.size: 1KB } }
timeline:
  - { at: 0s, degrade: broker 2, bandwidth: 50Mbit/s }
expect:
  - bottleneck() == link
