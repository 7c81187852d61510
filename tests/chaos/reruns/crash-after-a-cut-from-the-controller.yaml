# The followers fetch until the crash, so the earlier network partition is no cause.
name: crash after a cut from the controller
duration: 30s
topics:
  t: { partitions: 1 }
producers:
  p: { topic: t, rate: 5000/s, config: { acks: 1, linger.ms: 0 } }
timeline:
  - { at: 1s, cut: broker 2, from: controller }
  - { at: 4s, crash: broker 2 }
  - { at: 4.1s, shutdown: p }
