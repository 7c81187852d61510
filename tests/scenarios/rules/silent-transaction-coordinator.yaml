# The producer's request times out, and it waits as long for its next connection to the machine without power. It then
# asks for the coordinator again (Sender.maybeSendAndPollTransactionalRequest), and does not wait for the machine.
name: a transactional producer leaves a coordinator that it cannot connect to
duration: 100s
cluster: { brokers: 3, config: { default.replication.factor: 3, min.insync.replicas: 2 } }
topics: { t: {} }
producers:
  p:
    topic: t
    rate: 20/s
    transaction: { every: 1 record }
    config: { transactional.id: p, request.timeout.ms: 2000 }
timeline:
  - { id: outage, at: 5s, power_loss: coordinator of p, for: 90s }
expect:
  - acked(p) == 2000  # 100 s at 20/s
  - latency(p, max) < 15s  # the broker's session of 9 s, and at most three request timeouts
