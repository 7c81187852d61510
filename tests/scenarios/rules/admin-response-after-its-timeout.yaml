# The response to an admin call arrives after the call has timed out.
name: admin response after its timeout
seed: 45551
duration: 14s
cluster:
  racks: [a, b]
  network:
    latency: 30ms
    clients: +10ms
  disk:
    capacity: 300B
topics:
  orders:
    assignment: [[1, 2, 3], [2, 3, 1]]
    config:
      max.message.bytes: 0
  payments: {}
  orders-dlt: {}
  orders-retry: {}
producers:
  checkout:
    topic: orders
    rate: 1/s
    burst: 2
  ledger:
    topic: payments
    config:
      transactional.id: ledger
    rate: on_off(50/s, 1s, 2s)
    transaction:
      every: 100 records
consumers:
  billing:
    topics: [orders]
timeline:
  -
    at: 2571ms
    partition: [[leader of orders-0], [others]]
    for: 1ms
  -
    fail_disk: broker 2
    for: 0s
  -
    reset_offsets: billing
    to: beginning
  -
    at: 87ms
    shutdown: billing
  -
    delete_group: billing
expect:
  - lost == 0
