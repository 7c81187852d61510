name: A former leader discards its diverged log, starts at the leader's log start offset, and leads again
start: warm
duration: 50s
topics: { orders: { assignment: [[1, 2]] } }
producers: { p: { topic: orders, rate: 10/s, config: { acks: 1, enable.idempotence: false } } }
consumers: { g: { topics: [orders] } }
timeline:
  - { at: 2s, cut: broker 1, from: broker 2, for: 2s }
  - { at: 3s, shutdown: broker 1, for: 15s }
  - { at: 15s, delete_records: orders-0, before: end }
  - { at: 35s, shutdown: broker 2, for: 5s }
