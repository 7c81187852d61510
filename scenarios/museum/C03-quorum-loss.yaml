# Two of three controllers are down. What still works?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: quorum loss, no active controller, majority lost, KRaft outage, ISR cannot shrink, acks=all stalls
name: Without a controller majority, clients work until a broker fails
about: |
  Everything works that needs no change of metadata. The remaining controller resigns after about 3 s, and the brokers
  keep serving their partitions. Then a follower crashes. The leader cannot remove it from the ISR, because a controller
  has to commit that change. Writes with acks=all stall until the quorum is back, although two replicas are running
  and min.insync.replicas is 2. Writes with acks=1 are still acknowledged.
start: warm
duration: 90s
cluster: { brokers: 3, controllers: 3 }
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  clicks: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  shop: { topic: orders, rate: 10/s, config: { acks: all } }
  tracker: { topic: clicks, rate: 10/s, config: { acks: 1, enable.idempotence: false } }
timeline:
  - { id: outage, at: 5s, crash: [controller 102, controller 103], for: 65s }
  - { id: kill, at: 20s, crash: broker 3, for: 65s }
variants:
  two-down: {}
  one-down: { timeline.outage.crash: controller 103 }
expect:
  - two-down:
      - elapsed(outage, controller() == none) between 2.4s and 3.2s
      - isr(orders-0) == [1, 2, 3] at 69s
      - gap(shop) > 50s
  - one-down: [controller_changes() == 0, gap(shop) < 11s]
  - acked(shop) >= 195 at kill
  - gap(tracker) < 1s
  - lost() == 0
show:
  - longest write outage with acks=all: gap(shop)
  - longest write outage with acks=1: gap(tracker)
plots: [latency]
labels: { shop: acks=all, tracker: acks=1 }
ask:
  - question: The controllers have no majority, and a follower crashes. How long do writes with acks=all stall?
    until: kill
    variant: two-down
    answers:
      - not at all, because two replicas are enough: gap(shop) < 1s
      - until the leader drops the follower from the ISR, after at most 45 s: gap(shop) between 1s and 46s
      - until the quorum is back: gap(shop) > 46s
    overlooked: acks=all waits for every member of the ISR, and only the controller can commit a smaller ISR.
    next: Can consumers read the acks=1 records that were written during the stall?
    next.answer: >-
      Not during the stall. The crashed follower is still in the ISR, so the high watermark cannot advance. Consumers
      receive those records when the quorum is back and the ISR has shrunk.
