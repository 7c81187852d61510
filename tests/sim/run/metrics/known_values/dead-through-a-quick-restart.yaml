name: a broker that is back too soon is refused, and serves nobody meanwhile
duration: 100s
topics: { t: { assignment: [[1, 2], [2, 3]] } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
timeline:
  - { id: ice, at: 20s, freeze: broker 1, for: 20s }
  - { id: kill, at: 60s, crash: broker 2, for: 3s }
  - { id: calm, at: 50s, note: x }
expect:
  - dead(t-0) between 7s and 10.3s before calm
  - unnoticed(t-0) between 7s and 10.3s before calm
  - dead(t-1) == 0s before calm
  - dead(t-1) between 7s and 12s after calm
  - dead(t-1) - unnoticed(t-1) < 200ms
  - dead(t) >= dead(t-1)
