# Why does my sarama producer fail records in a leader crash, when a Java producer with the same retries fails none?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: sarama, Go, Golang, Producer.Retry.Max, Producer.Retry.Backoff, connection refused, retries exhausted
name: If a refused connection uses a retry, three retries do not outlast a failover
about: |
  A crashed broker stays the leader until the controller fences it, after about 9 s. Until then, it refuses every
  connection. The Java producer counts only requests that it has sent, so its records wait and keep their retries.
  sarama also counts a refused connection. Its default of 3 retries with a backoff of 100 ms lasts for 0.3 s, so almost
  all records of the failover fail. Choose the retries and the backoff so that their product outlasts the failover.
  At least one broker must also answer its metadata requests. Otherwise records fail although they have retries left.
start: warm
duration: 25s
topics: { events: {} }
producers:
  app:
    topic: events
    rate: 20/s
    on.refused: use_retry
    config: { acks: 1, enable.idempotence: false, linger.ms: 0, retries: 3 }
timeline:
  - { id: crash, at: 5s, crash: leader of events-0 }
variants:
  sarama: {}
  java: { producers.app.on.refused: wait }
  retries-for-15s: { producers.app.config.retries: 30, producers.app.config.retry.backoff.ms: 500 }
expect:
  - sarama: failed(app) between 120 and 220
  - java: failed(app) == 0
  - retries-for-15s: failed(app) == 0
ask:
  - question: >-
      A sarama producer sends 20 records a second, with 3 retries and a backoff of 100 ms. The leader crashes, and the
      failover takes about 9 s. How many records fail?
    until: crash
    variant: sarama
    answers:
      - none, because they wait for the new leader: failed(app) == 0
      - only the few that were in flight: failed(app) between 1 and 20
      - almost all records of these 9 s: failed(app) > 100
    overlooked: In sarama, a refused connection uses a retry, although no request was sent.
    next: What do more retries cost?
    next.answer: >-
      The application learns of a lasting failure later, and the records wait in memory until then. Without idempotence,
      a retry can also duplicate a record that the old leader had stored.
