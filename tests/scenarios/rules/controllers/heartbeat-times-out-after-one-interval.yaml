# BrokerServer, KAFKA-19294: a heartbeat times out after broker.heartbeat.interval.ms, not after half a session.
name: the brokers leave a frozen controller early, even with a long session
duration: 35s
cluster: { controllers: 3, config: { broker.session.timeout.ms: 60000 } }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 5/s } }
timeline:
  - { at: 2s, freeze: controller, for: 30s }
  - { id: halt, at: 15s, shutdown: broker 1, for: 5s }
expect:
  - elapsed(halt, leader(t-0) == 2) < 0.2s   # the heartbeat that asks for the shutdown reaches the new controller
settle: 90s
