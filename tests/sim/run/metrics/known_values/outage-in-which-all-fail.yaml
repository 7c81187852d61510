name: an outage in which every record fails, and nothing follows
duration: 100s
topics: { t: { replication.factor: 1 } }
producers:
  p: { topic: t, rate: 10/s, stop: 30s, config: { delivery.timeout.ms: 20000, request.timeout.ms: 10000 } }
timeline:
  - { when: acked(p) == 100, crash: leader of t-0 }    # at about 10 s, with no record in flight
expect:
  - failed(p) == 200
  - gap(p) between 34s and 36s                         # its last batch began at 25 s and expires at 45 s
  - unavailable(t-0) between 34s and 36s
