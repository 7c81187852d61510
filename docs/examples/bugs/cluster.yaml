name: the cluster of the examples
cluster:
  config: { group.min.session.timeout.ms: 1000 }  # librdkafka needs it for a short max.poll.interval.ms
topics:
  orders: { config: { min.insync.replicas: 2 } }
