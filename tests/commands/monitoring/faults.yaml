# Faults that raise the metrics that are 0 in a healthy cluster. check.py has the expected values.
name: An unclean election, rejected appends, a follower that catches up, and a slow disk
duration: 40s
settle: 0s
cluster: { brokers: 4, controllers: 3, config: { num.io.threads: 1 } }
topics:
  unclean: { assignment: [[2, 3]], config: { unclean.leader.election.enable: true } }
  safe: { assignment: [[1, 3]], config: { min.insync.replicas: 2 } }
  compacted: { assignment: [[1]], config: { cleanup.policy: compact } }
  small: { assignment: [[1]], config: { max.message.bytes: 1000 } }
  large: { assignment: [[1, 3]] }
  busy: { assignment: [[4]] }
producers:
  strict: { topic: safe, config: { retries: 0, enable.idempotence: false } }
  keyless: { topic: compacted, config: { acks: 0 } }
  oversized: { topic: small, value.size: 2000B }
  bulk: { topic: large, rate: 5/s, value.size: 50000B, config: { acks: 1 } }
  first: { topic: busy, rate: 5/s, value.size: 10000B }
  second: { topic: busy, rate: 5/s, value.size: 10000B }
  third: { topic: busy, rate: 5/s, value.size: 10000B }
  fourth: { topic: busy, rate: 5/s, value.size: 10000B }
monitoring: { every: 1s, phase: 500ms }
timeline:
  - { at: 1s, slow_disk: broker 4, by: 10000x }
  - { at: 1s, shutdown: broker 3 }
  - { at: 8s, send: strict, records: 1 }
  - { send: strict, records: 1 }
  - { send: strict, records: 1 }
  - { send: oversized, records: 1 }
  - { at: 10s, send: keyless, records: 1 }
  - { at: 12s, send: keyless, records: 1 }
  - { at: 15s, shutdown: broker 2 }
  - { at: 22s, start: broker 3 }
  - { at: 22s, degrade: broker 1, to: broker 3, bandwidth: 1MB/s }
