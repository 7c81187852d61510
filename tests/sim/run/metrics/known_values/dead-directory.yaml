name: the only replica's directory fails; the other one of its broker goes on
duration: 60s
settle: 0s
cluster: { disk: { dirs: 2 } }
topics: { t: { assignment: [[2], [2]] } }
timeline:
  - { id: broken, at: 10s, fail_disk: broker 2, dir: t-1 }
expect:
  - leader(t-1) == none
  - dead(t-0) == 0s
  - dead(t-1) between 40s and 50s
  - dead(t-1) == total(leader(t-1) == none)
