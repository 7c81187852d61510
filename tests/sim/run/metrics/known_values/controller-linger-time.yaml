name: brokers learn of a change after the linger time of the controller and one fsync
duration: 5s
settle: 0s
topics: { t: { assignment: [[1, 2, 3]] } }
timeline:
  - { id: term, at: 1s, shutdown: broker 1 }
variants:
  default: {}
  long: { cluster.config: { controller.quorum.append.linger.ms: 300 } }
  none: { cluster: { config: { controller.quorum.append.linger.ms: 0 }, disk: { fsync: 0s } } }
expect:
  - default: elapsed(term, believes(broker 2, leader(t-0)) == 2) between 27ms and 31ms
  - long: elapsed(term, believes(broker 2, leader(t-0)) == 2) between 302ms and 306ms
  - none: elapsed(term, believes(broker 2, leader(t-0)) == 2) between 0ms and 3ms
