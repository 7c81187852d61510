# The settings are those of the advice for `client: sarama`. Against `serve`, sarama 1.62.0 failed 157 to 166 of 500
# records with its defaults, 149 with 10 retries, and 97 with 30. Each range allows a factor of two.
name: the leader crashes, and refused connections use the retries
start: warm
duration: 25s
topics: { events: {} }
producers:
  app:
    topic: events
    rate: 20/s
    partition: round_robin
    on.refused: use_retry
    config: { acks: 1, enable.idempotence: false, linger.ms: 0, retries: 3, max.in.flight.requests.per.connection: 1 }
timeline:
  - { at: 5s, crash: leader of events-0 }
variants:
  defaults: {}
  retries-10: { producers.app.config.retries: 10 }
  retries-30: { producers.app.config.retries: 30 }
  retries-150: { producers.app.config.retries: 150 }
expect:
  - defaults: failed(app) between 83 and 314
  - retries-10: failed(app) between 75 and 298
  - retries-30: failed(app) between 49 and 194
  - retries-150: failed(app) == 0
