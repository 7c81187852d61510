# What does a long garbage collection pause of the leader cause?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: GC pause, stop the world, frozen broker, broker.session.timeout.ms, zombie leader, fencing, acks=1 loss
name: A leader that is replaced during a long freeze still acknowledges acks=1 records, which are lost
about: |
  A freeze of less than 7 s causes only latency. After a longer one the controller may have fenced the broker and
  elected another leader, which is certain after about 10 s. When the old leader resumes, it still acts as the leader
  until it has read the new metadata. It acknowledges the acks=1 requests that waited in its sockets and in the
  producer's buffer, and later truncates them. Requests with acks=all get NOT_LEADER_OR_FOLLOWER, and the producer
  retries them at the new leader.
start: warm
duration: 25s
cluster: { config: { auto.leader.rebalance.enable: false } }
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 20/s, config: { acks: 1 } }
timeline:
  - { id: pause, at: 3s, freeze: broker 1, for: 15s }
variants:
  short: { timeline.pause.for: 6s }
  long: {}
  long-with-acks-all: { producers.checkout.config.acks: all }
expect:
  - failed(checkout) == 0
  - identical(orders)
  - short: [leader(orders-0) == 1, lost(checkout) == 0, gap(checkout) between 5.9s and 6.1s]
  - long: [leader(orders-0) == 2, lost(checkout) > 0]
  - long-with-acks-all: [leader(orders-0) == 2, lost(checkout) == 0, "errors(checkout, NOT_LEADER_OR_FOLLOWER) > 0"]
plots: [latency, lost]
ask:
  - question: >-
      The leader freezes for 15 s, and another broker becomes the leader. What happens to the acks=1 requests that wait
      in the old leader's sockets?
    until: pause
    variant: long
    answers:
      - it acknowledges them, and they are lost: lost(checkout) > 0
      - it rejects them, and the producer retries: lost(checkout) == 0
    overlooked: A broker that resumes does not know that it was replaced until it has fetched the metadata.
    next: Which setting protects the producer?
    next.answer: >-
      acks=all protects it. The old leader cannot acknowledge those records, because its followers now fetch from the
      new leader. The producer gets NOT_LEADER_OR_FOLLOWER and retries at the new leader.
