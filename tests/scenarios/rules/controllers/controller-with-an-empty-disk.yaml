name: a standby controller with an empty disk copies the metadata log and can then form a majority
duration: 35s
cluster: { controllers: 3 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 1s, create_topic: probe, assignment: [[2]], gets: ok }
  - { at: 3s, crash: controller 102, for: 2s }
  - { at: 4s, lose_data: controller 102, all: true }
  - { at: 15s, crash: controller 101 }
expect:
  - believes(controller 102, leader(probe-0)) == 2 at 14s
  - controller() in [102, 103]
  - leader(probe-0) == 2
