name: how long no process served it, and how long the controller did not know
duration: 60s
topics:
  one: { assignment: [[1]] }
  three: { assignment: [[1, 2, 3]] }
  second: { assignment: [[2, 3, 1]] }
timeline:
  - { id: kill, at: 10s, crash: broker 1, for: 30s }
expect:
  - dead(one-0) between 33s and 38s
  - unnoticed(one-0) between 6.9s and 10.2s
  - dead(three-0) between 6.9s and 10.5s
  - unnoticed(three) between 6.9s and 10.2s
  - dead(second-0) == 0s
