name: the majority hides one slow disk but not two, and a controller with a failed disk halts
duration: 30s
cluster: { controllers: 3 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 1s, slow_disk: controller 102, fsync: +300ms, for: 9s }
  - { id: one, at: 2s, create_topic: first, assignment: [[2]], gets: ok }
  - { at: 4s, slow_disk: controller 103, fsync: +300ms, for: 6s }
  - { id: two, at: 5s, create_topic: second, assignment: [[2]], gets: ok }
  - { at: 12s, fail_disk: controller }
  - { at: 14s, start: controller 101 }
expect:
  - elapsed(one, leader(first-0) == 2) < 0.1s
  - elapsed(two, leader(second-0) == 2) between 0.3s and 0.8s
  - not alive(controller 101) at 13s
  - not alive(controller 101) at 25s
  - controller() in [102, 103]
  - gap(p) < 1s
