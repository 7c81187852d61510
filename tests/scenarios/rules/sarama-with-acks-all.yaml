# Against `serve`, sarama 1.62.0 failed no record in such runs. Its metadata request waited behind a Produce request.
name: sarama uses no retry while the least loaded brokers wait for the crashed follower
start: warm
duration: 25s
producers:
  p:
    topic: t
    rate: 50/s
    partition: round_robin
    on.refused: use_retry
    config: { acks: all, enable.idempotence: false, linger.ms: 0, retries: 3, max.in.flight.requests.per.connection: 1 }
timeline:
  - { at: 5s, crash: leader of t-0 }
  - { at: 12s, expect: failed(p) == 0 }  # the earliest time at which the controller fences the broker
variants:
  all-brokers-wait: { topics: { t: { partitions: 6 } } }
  one-broker-waits: { topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]] } } }
