# How long can a leader freeze before the controller elects another one?
# yaml-language-server: $schema=../scenario.schema.json
name: The freeze of a leader that causes an election
duration: 22s
topics:
  orders: { partitions: 1 }
timeline:
  - { id: freeze, at: 3s..7s, freeze: leader of orders-0, for: 5s }
show:
  - Leader elections: elections(orders-0)
expect:
  - elections(orders-0) == 0
sweep:
  vary:
    timeline.freeze.for: 6s..11s step 250ms
  seeds: 1..40
