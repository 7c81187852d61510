# The controller lists no leader, but the explanations must follow the metadata of the brokers.
name: crash with an isolated controller
duration: 50s
settle: 0s
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]] } }
producers:
  p: { topic: t, rate: 10/s }
  q: { topic: t, rate: 5/s, config: { acks: 1 } }
consumers:
  g: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest } }
  h: { topics: [t], members: 2, config: { group.protocol: consumer, auto.offset.reset: earliest } }
  s: { share: true, topics: [t], config: { share.auto.offset.reset: earliest } }
timeline:
  - { at: 5s, isolate: controller }
  - { at: 25s, crash: broker 1 }
