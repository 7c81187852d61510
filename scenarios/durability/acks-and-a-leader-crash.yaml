# What do acks=0, acks=1 and acks=all guarantee when the leader crashes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: acks, acks=all, acks=1, acks=0, data loss, leader failover, durability, leader crash, lost messages
# keywords: broker failure, leader election, in-sync replicas, producer acknowledgement, fire and forget
name: A leader crash loses acknowledged records with acks=0 and acks=1, not with acks=all
about: |
  acks=0 waits for no response, acks=1 for the leader, and acks=all for all in-sync replicas. acks=all never
  acknowledged the records that the frozen followers lacked, so the producer retries them and loses none. That costs
  under 1 ms before the fault, and 2 s more of write outage. acks=1 turns idempotence off, so a retry reorders 44
  records. The records of the outage arrive together, which causes the lag and the longest time until processing. The
  committed lag is higher, because the group commits only every 5 s.
start: warm
duration: 30s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 2000/s, value.size: 512B, config: { acks: all } }
consumers:
  billing: { topics: [orders], members: 2, process: "lognormal(100us, p99 400us)" }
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
ask:
  - question: >-
      The followers stall, and the leader crashes 2 s later. What happens to the records that were acknowledged with
      acks=1?
    until: kill
    variant: acks-1
    answers:
      - none of the acknowledged records are lost: lost(checkout) == 0
      - only the records in flight are lost: lost(checkout) between 1 and 100
      - the records of the last 2 s are lost: lost(checkout) between 3900 and 4300
    overlooked: Only the leader had those records. The followers had fetched nothing for 2 s.
    next: What happens with acks=all?
    next.answer: >-
      No acknowledged record is lost. The leader never acknowledges the records of those 2 s, because the followers do
      not have them. The producer retries them at the new leader.
  - question: >-
      The followers stall, then the leader crashes. With acks=all no acknowledged record is lost. What is the trade-off?
    until: kill
    variant: acks-all
    answers:
      - the retries store some records twice: duplicated(checkout) > 0
      - writes continue without any delay: gap(checkout) < 1s
      - writes stop for several seconds: gap(checkout) > 6s
    overlooked: >-
      No record can be acknowledged until a new leader is elected. The controller first waits broker.session.timeout.ms
      for a heartbeat from the old leader.
    next: Which setting shortens the failover, and what is the risk of lowering it?
    next.answer: >-
      A lower broker.session.timeout.ms (9 s by default) makes the controller fence a crashed leader sooner. The risk is
      that a short GC pause or network delay also gets a healthy broker fenced, which causes unnecessary failovers.
