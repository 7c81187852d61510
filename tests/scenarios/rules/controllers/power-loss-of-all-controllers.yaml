# KafkaRaftClient flushes the metadata log before a record counts towards the high watermark.
name: committed metadata survives a power loss of all controllers
duration: 25s
cluster: { controllers: 3 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 2s, create_topic: probe, assignment: [[2]], gets: ok }
  - { power_loss: all controllers, for: 2s }
expect:
  - controller_changes() == 1
  - believes(controller 101, leader(probe-0)) == 2
  - believes(controller 102, leader(probe-0)) == 2
  - believes(controller 103, leader(probe-0)) == 2
  - gap(p) < 1s
