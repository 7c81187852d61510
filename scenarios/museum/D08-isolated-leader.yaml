# How long does a producer with acks=1 write to a leader that has been replaced?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: isolated leader, zombie leader, split brain, metadata.max.age.ms, stale metadata, acks=1, no self-fencing
name: An isolated leader accepts acks=1 records until the producer asks another broker for metadata
about: |
  Until it gets metadata from another broker, or the old leader reaches the controller again. The controller fences the
  isolated broker and elects a new leader, but a KRaft broker never fences itself. A producer with acks=1 gets no error,
  so it refreshes its metadata only every metadata.max.age.ms, 5 min by default. All records that the old leader
  acknowledges in that time are lost. A producer with acks=all gets no acknowledgement from it, times out, and loses
  nothing. Consumers on the old leader see none of the lost records, because its high watermark does not advance.
start: warm
duration: 55s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 20/s, config: { acks: 1 } }
consumers:
  billing: { assign: [orders-0], commit: none }
timeline:
  - { id: split, at: 5s, isolate: broker 1, except: clients, for: 40s }
variants:
  acks-1: {}
  acks-all: { producers.checkout.config.acks: all }
expect:
  - elapsed(split, leader(orders-0) == 2) between 6.9s and 10.2s
  - delivered(billing) == in_log(checkout)
  - identical(orders)
  - acks-1: [lost(checkout) >= 795, gap(checkout) < 3s]
  - acks-all: [lost(checkout) == 0, gap(checkout) > 29s]
ask:
  - question: >-
      For 40 s the leader reaches only its clients. A new leader is elected after about 9 s. Which acks=1 records are
      lost?
    until: split
    variant: acks-1
    answers:
      - those of all 40 s: lost(checkout) >= 795
      - those until the election: lost(checkout) between 1 and 250
      - none: lost(checkout) == 0
    overlooked: The old leader does not learn of the election, and the producer has no reason to refresh its metadata.
    next: Why does acks=all lose nothing?
    next.answer: >-
      The isolated leader cannot replicate to its followers, and it cannot shrink the ISR without the controller. It
      therefore acknowledges no acks=all record. The producer times out and retries at the new leader.
