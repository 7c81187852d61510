name: before 2.1 a leader that has missed an election makes its follower truncate a committed record
# R2.10, R2.35, KIP-320. Broker 2 still leads in epoch 0 when broker 4 asks it for the end of a later epoch.
kafka: "2.0"
cluster: { brokers: 4 }
topics: { t: { assignment: [[2, 3, 4]] } }
producers: { p: { topic: t, config: { acks: all } } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { send: p, values: [b], gets: ok }
  - { hold: Fetch response }
  - { hold: Fetch request }
  - { hold: LeaderAndIsr request, to: broker 2 }
  - { reassign: t-0, to: [4, 2, 3], gets: ok }
  - { elect: t-0, gets: ok }
  - { wait: 500ms }
  - { reassign: t-0, to: [2, 4, 3], gets: ok }
  - { elect: t-0, gets: ok }
  - { wait: 500ms }
  - { reassign: t-0, to: [4, 2, 3], gets: ok }
  - { elect: t-0, gets: ok }
  - { wait: 500ms }
variants:
  older: {}
  newer: { kafka: "2.1" }
expect:
  - older: lost(p) == 1
  - newer: lost(p) == 0
