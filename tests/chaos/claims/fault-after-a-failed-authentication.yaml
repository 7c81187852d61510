# A failed re-authentication loses acks=0 records. The network partition comes later, and is no cause.
name: A network partition after a failed re-authentication
duration: 20s
cluster: { config: { connections.max.reauth.ms: 2000 } }
topics:
  b: { assignment: [[2]] }
producers:
  p1: { topic: b, rate: 30/s, config: { security.protocol: SASL_SSL, acks: 0, enable.idempotence: false } }
timeline:
  - { at: 467ms, expire: credential of p1, for: 2797ms }
  - { at: 13s, isolate: broker 2 }
