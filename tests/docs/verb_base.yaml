# The test of the manual appends each verb example to this file as its timeline.
name: base for the verb examples
duration: 60s
cluster:
  brokers: 4
  racks: [a, b]
  disk: { dirs: 2 }
topics:
  orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]] }
  payments: {}
producers:
  checkout: { topic: orders, rate: 100/s, key: uniform(100) }
  ledger: { topic: payments, config: { transactional.id: ledger } }
consumers:
  billing: { topics: [orders], members: 2 }
  audit: { topics: [orders], process: manual }
  jobs: { topics: [orders], share: true, process: manual, config: { share.acknowledgement.mode: explicit } }
