name: A throttle that is set by hand slows down only the follower that lags
duration: 60s
settle: 0s
topics:
  t: { assignment: [[1, 2, 3]], config: { follower.replication.throttled.replicas: "*" } }
producers:
  p: { topic: t, rate: 10/s, value.size: 50KB }
timeline:
  - { at: 1s, alter_config: all brokers, set: { follower.replication.throttled.rate: 100000 }, gets: ok }
  - { at: 10s, crash: broker 3, for: 15s }
expect:
  - isr(t-0) == [1, 2, 3] at 9s
  - isr(t-0) == [1, 2]
  - alive(broker 3)
