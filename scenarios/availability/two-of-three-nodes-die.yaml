# My Docker Compose cluster has three nodes and three replicas. Does it survive the loss of two nodes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: docker compose, combined mode, process.roles, three-node cluster, quorum lost, majority
# keywords: two brokers down, broker and controller on one node, dedicated controllers
name: If two of three combined nodes crash, no new leader is elected until a majority is back
about: |
  No. Each node is both a broker and a controller, so the loss of two nodes also ends the majority of the controller
  quorum. The remaining node has an in-sync replica, but no controller can elect it as the partition leader. The
  partition is unavailable even with min.insync.replicas=1. It gets a new leader only when a second node is back and the
  new controller has waited one broker session (9 s). Meanwhile broker 3 acknowledges acks=1 writes to the partition
  that it already leads. Consumers cannot read them yet, because the ISR cannot shrink. With three dedicated
  controllers, the same two brokers are fenced after about 9 s, and broker 3 takes over.
start: warm
duration: 70s
cluster: { brokers: 3, controllers: 3 }
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 1 } }
  clicks: { assignment: [[3, 1, 2]], config: { min.insync.replicas: 1 } }
producers:
  shop: { topic: orders, rate: 20/s }
  tracker: { topic: clicks, rate: 5/s, config: { acks: 1, enable.idempotence: false } }
timeline:
  - { id: kill, at: 10s, crash: [broker 1, broker 2], for: 35s }
variants:
  combined: { cluster.combined: true }
  dedicated: {}
expect:
  - combined:
      - controller() == none at 44s
      - leader(orders-0) == 1 at 44s
      - gap(shop) > 35s
      - high_watermark(clicks-0) <= 51 at 44s
  - dedicated: [controller_changes() == 0, leader(orders-0) == 3 at 25s, gap(shop) < 14s]
  - gap(tracker) < 1s
  - lost(shop) == 0
labels: { shop: producer whose leader crashes, tracker: producer whose leader stays up }
plots: [latency]
ask:
  - question: Two of three combined nodes crash, and min.insync.replicas is 1. When do writes resume?
    until: kill
    variant: combined
    answers:
      - at once, on the third node: gap(shop) < 2s
      - after about 10 s, when the two brokers are fenced: gap(shop) between 2s and 30s
      - only after a second node is back: gap(shop) > 30s
    overlooked: Fencing and leader elections are metadata changes. They need two of the three controllers.
    next: How many combined nodes do you need to tolerate two failures?
    next.answer: >-
      You need five, because the three remaining controllers are then still a majority. Each partition must also keep
      enough replicas: three replicas tolerate two failures for acks=all writes only with min.insync.replicas=1.
