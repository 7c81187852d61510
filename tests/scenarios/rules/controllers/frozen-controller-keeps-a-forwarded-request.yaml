# NodeToControllerRequestThread looks up the active controller again only after a failure.
name: a forwarded request stays with a frozen controller although the broker knows its successor
duration: 25s
cluster: { controllers: 3 }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { id: pause, at: 5s, freeze: active controller, for: 10s }
  - { after: pause, delay: 0.1s, create_topic: probe, partitions: 1, gets: ok }
expect:
  - elapsed(pause, controller() in [102, 103]) between 1.4s and 8.5s
  - elapsed(pause, leader(probe-0) != none) between 10s and 11s
  - controller_changes() == 1
  - controller_epoch() >= 2
  - elections(t-0) == 0
  - gap(p) < 1s
