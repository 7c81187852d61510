name: a frozen leader serves nobody, and nobody notices
duration: 30s
topics: { t: { assignment: [[1, 2, 3]] } }
timeline:
  - { at: 10s, freeze: broker 1, for: 3s }
  - { at: 20s, freeze: broker 2, for: 3s }
expect:
  - dead(t-0) == 3s
  - unnoticed(t-0) == 3s
  - elections(t-0) == 0
