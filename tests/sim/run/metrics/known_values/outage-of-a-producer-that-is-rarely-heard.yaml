name: sparse producer, an outage it never sees
duration: 200s
settle: 0s
topics: { t: { assignment: [[1]] } }
producers:
  rare: { topic: t, config: { delivery.timeout.ms: 3000, request.timeout.ms: 1000 } }
  live: { topic: t, rate: 10/s, config: { delivery.timeout.ms: 3000, request.timeout.ms: 1000 } }
timeline:
  - { at: 5s, send: rare, records: 1 }
  - { id: kill, at: 20s, crash: broker 1, for: 30s }
  - { at: 30s, send: rare, records: 2 }
  - { id: quiet, at: 80s, note: x }
  - { at: 150s, send: rare, records: 1 }
expect:
  - gap(rare) between 3s and 3.1s               # from 30 s to its failures; then nobody waited
  - gap(rare) < 100ms after quiet
  - gap(rare) between 3s and 3.1s during kill
  - gap(live) between 33s and 36s
  - gap(live) < 100ms after quiet
  - unavailable(t-0) between 33s and 36s
  - unavailable(t-0) < 100ms after quiet
  - gap(rare, t-0) == gap(rare)
  - failed(rare) == 2
