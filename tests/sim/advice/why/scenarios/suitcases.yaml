name: suitcases are scanned while two servers get their updates
duration: 80s
topics:
  belt: { assignment: [[1, 2, 3], [1, 3, 2]], config: { min.insync.replicas: 2 } }
producers:
  scanner: { topic: belt, rate: 60/s, key: sequence(20), on.failure: resend, config: { delivery.timeout.ms: 6000, request.timeout.ms: 3000 } }
consumers:
  sorter: { topics: [belt], members: 2, process: 2ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: first, at: 20s, shutdown: broker 2, for: 25s }
  - { id: second, at: 28s, shutdown: broker 3, for: 22s }
expect:
  - reordered(scanner) == 0
