name: truncation to the high watermark loses a committed record, and 4.3 does not
# R2.35, KIP-101.
cluster: { brokers: 4 }
topics: { t: { assignment: [[2, 3, 4]] } }
producers: { p: { topic: t, config: { acks: all } } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { send: p, values: [b], gets: ok }
  - { crash: broker 2 }
  - { hold: Fetch request, from: broker 4, to: broker 3 }
  - wait: leader(t-0) == 3
  - { wait: 1s }
  - { crash: broker 3 }
  - wait: leader(t-0) == 4
variants:
  older: { kafka: "0.10" }
  switched: { rules.truncation_by_epoch: false }
  newest: {}
expect:
  - older: [lost(p) == 1, "truncations(t-0 on broker 4) == [1]"]
  - switched: lost(p) == 1
  - newest: [lost(p) == 0, "truncations(t-0 on broker 4) == []"]
