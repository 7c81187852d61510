name: a record is due from its hand-over, though its batch is open
duration: 3s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, config: { linger.ms: 5000 } } }
expect:
  - sent(p) == 30
  - acked(p) == 0
  - gap(p) == 3s
  - unavailable(t-0) between 2.9s and 3s
