# The set-up of scenarios/durability/isolated-leader-zombie-writes.yaml as it was recorded, with a cold start.
name: An isolated leader acknowledges acks=1 writes that are lost when the network heals
duration: 60s
topics:
  a: { assignment: [[1, 2, 3]] }
  b: { assignment: [[1, 2, 3]] }
producers:
  hasty: { topic: a, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
  careful: { topic: b, rate: 100/s, config: { acks: all } }
timeline:
  - { id: cut, at: 10s, isolate: leader of a-0, except: clients, for: 30s }
  - { id: elected, wait: leader(a-0) == 2 }
  - expect: believes(hasty, leader(a-0)) == 1
expect:
  - elapsed(cut, leader(a-0) == 2) between 6.9s and 10.2s
  - lost(hasty) between 2900 and 4200      # 30 s of records, plus those until the old leader finds out
  - lost(careful) == 0
  - gap(hasty) < 3s                        # the acks=1 producer notices nothing
  - gap(careful) between 28s and 36s       # the request times out after 30 s, then the producer finds the new leader
  - count(truncations(a-0 on broker 1)) == 1
  - identical(a)
  - identical(b)
