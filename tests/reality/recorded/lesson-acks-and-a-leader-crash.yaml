# The set-up of scenarios/durability/acks-and-a-leader-crash.yaml as it was recorded, with a cold start.
name: A leader crash loses acknowledged records with acks=0 and acks=1, not with acks=all
duration: 30s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 2000/s, value.size: 512B, config: { acks: all } }
consumers:
  billing: { topics: [orders], members: 2, process: "lognormal(100us, p99 400us)", config: { auto.offset.reset: earliest } }
timeline:
  - { id: pause, at: 8s, freeze: followers of orders-0, for: 3s }   # a long GC pause: no fetches
  - { id: kill, at: 10s, crash: leader of orders-0, for: 8s }
variants:
  acks-0: { producers.checkout.config: { acks: 0, enable.idempotence: false } }
  acks-1: { producers.checkout.config: { acks: 1, enable.idempotence: false } }
  acks-all: {}
expect:
  - elapsed(kill, leader(orders-0) == 2) between 6.9s and 10.2s   # 9 s session, checked every 1.125 s
  - identical(orders)
  - acks-0: lost(checkout) > 3900                                 # 2 s of records, plus writes after the crash
  - acks-1: lost(checkout) between 3900 and 4300                  # 2 s of records that only the leader had
  - acks-all: [lost(checkout) == 0, duplicated(checkout) == 0, reordered(checkout) == 0]
  - gap(checkout) < 14s
  - unread(billing) == 0
  - acks-0: lost(checkout) < 5000
  - acks-1: gap(checkout) < elapsed(pause, leader(orders-0) == 2)
  - acks-all: gap(checkout) > elapsed(pause, leader(orders-0) == 2)
