name: it dies while its partition has no leader
duration: 40s
topics: { t: { replication.factor: 1 } }
producers: { p: { topic: t, rate: 100/s } }
timeline:
  - { at: 10s, crash: leader of t-0, for: 20s }
  - { at: 15s, crash: p }
expect:
  - sent(p) == 1500
  - lost_unacked(p) between 490 and 510
  - lost_unacked(p) == 1500 - in_log(p)
  - gap(p) between 4.9s and 5.1s                       # nobody waits any more
