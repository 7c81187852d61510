name: records fail while the broker is away; the next acknowledgement ends the outage
duration: 100s
topics: { t: { replication.factor: 1 } }
producers:
  p: { topic: t, rate: 10/s, config: { delivery.timeout.ms: 5000, request.timeout.ms: 4000 } }
timeline:
  - { id: kill, at: 10s, crash: leader of t-0, for: 60s }
expect:
  - failed(p) > 500
  - gap(p) between 63s and 76s
  - unavailable(t-0) between 63s and 76s
  - gap(p) < 1s before kill
  - gap(p) between 59.8s and 60s during kill
