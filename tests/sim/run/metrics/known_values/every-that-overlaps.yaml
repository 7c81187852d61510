name: struck again before it is back; and a start by hand ends it all
duration: 90s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 10/s } }
timeline:
  - { id: e, every: 5s from 10s until 40s, crash: broker 2, for: 12s }
  - { id: a, at: 65s, crash: broker 3 }
  - { id: b, at: 66s, crash: follower 2 of t-0, for: 60s }
  - { id: s, at: 70s, start: broker 3 }
expect:
  - total(not alive(broker 2)) == 45s            # from 10 s to 40 s + 12 s, and 3 s to start
  - elapsed(s, alive(broker 3)) == 3s
  - lost(p) == 0
