name: the longer one lasts on when the shorter one within it is over
duration: 60s
cluster: { brokers: 4 }
topics: { t: { assignment: [[1]] }, u: { assignment: [[2]] }, v: { assignment: [[3]] }, w: { assignment: [[4]] } }
producers:
  p: { topic: t, rate: 10/s }
  q: { topic: u, rate: 10/s }
  r: { topic: v, rate: 10/s }
  s: { topic: w, rate: 10/s, config: { linger.ms: 0 } }
timeline:
  - { at: 10s, freeze: broker 1, for: 6s }
  - { at: 12s, freeze: broker 1, for: 1s }
  - { at: 10s, cut: q, from: broker 2, for: 6s }
  - { at: 12s, cut: q, from: broker 2, for: 1s }
  - { id: long, at: 10s, crash: broker 3, for: 20s }
  - { id: short, at: 12s, crash: preferred leader of v-0, for: 5s }
  - { at: 10s, rate: s, to: 100/s, for: 20s }
  - { at: 15s, rate: s, to: 50/s, for: 5s }
  - { id: n0, at: 16s, note: in both }
  - { id: n1, at: 18s, note: in both }
  - { id: n2, at: 25s, note: in the longer one }
  - { id: n3, at: 29s, note: in the longer one }
  - { id: n4, at: 40s, note: in none }
  - { id: n5, at: 50s, note: in none }
expect:
  - gap(p) between 5.8s and 7s
  - gap(q) between 5.8s and 9s
  - total(not alive(broker 3)) == 23s            # 20 s, and 3 s to start
  - elapsed(short, alive(broker 3)) == 21s
  - sent(s) between 99 and 101 from n0 to n1
  - sent(s) between 398 and 402 from n2 to n3
  - sent(s) between 99 and 101 from n4 to n5
