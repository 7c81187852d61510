name: every ten seconds, with and without from and until
duration: 65s
topics: { t: {} }
producers: { p: { topic: t }, q: { topic: t }, r: { topic: t }, s: { topic: t } }
timeline:
  - { every: 10s, send: p, records: 1 }
  - { every: 10s from 5s until 60s, send: q, records: 1 }
  - { every: 10s from 5s, send: r, records: 1 }             # at 65 s, too, as with at: 65s
  - { every: 10s until 30s, send: s, records: 1 }
expect:
  - sent(p) == 7
  - sent(q) == 6
  - sent(r) == 7
  - sent(s) == 4
