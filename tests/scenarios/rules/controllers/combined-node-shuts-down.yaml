# KafkaRaftServer.shutdown stops the broker first, because its controlled shutdown needs the controller.
name: a rolling restart of combined nodes moves the partition leaders and then the controller
duration: 45s
cluster: { controllers: 3, combined: true }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { id: halt, at: 3s, shutdown: controller 1, for: 3s }
  - { at: 15s, shutdown: broker 2, for: 3s }
  - { at: 27s, shutdown: broker 3, for: 3s }
expect:
  - elapsed(halt, leader(t-0) == 2) < elapsed(halt, controller() in [2, 3])
  - elapsed(halt, controller() in [2, 3]) < 3s
  - alive(controller 1)
  - isr(t-0) == [1, 2, 3]
  - gap(p) < 2s
  - lost() == 0
