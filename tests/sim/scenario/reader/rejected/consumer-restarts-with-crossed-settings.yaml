# error in line 6: heartbeat.interval.ms must be below session.timeout.ms
name: consumer restarts with crossed settings
topics: { t: {} }
consumers: { g: { topics: [t], config: { session.timeout.ms: 6000 } } }
timeline:
  - { restart: g, config: { heartbeat.interval.ms: 7000 } }
