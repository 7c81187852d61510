# error in line 7: cannot be set with group.protocol: consumer
name: a classic setting for a process that has restarted with the consumer protocol
topics: { t: {} }
consumers: { g: { topics: [t] } }
timeline:
  - { at: 5s, restart: g/1, config: { group.protocol: consumer } }
  - { at: 9s, restart: g/1, config: { partition.assignment.strategy: range } }
