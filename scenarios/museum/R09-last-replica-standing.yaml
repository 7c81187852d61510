# Can one power loss destroy records that three replicas had?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-966, eligible leader replicas, ELR, last replica standing, unclean shutdown, min.insync.replicas=2 data
# keywords: loss
name: Without eligible leader replicas, the last in-sync replica is elected even after it has lost records
about: |
  Yes, without ELR. Two brokers are cut off, so the ISR shrinks to the leader. The leader loses power and its unflushed
  records. The other two return with all records, but only the last member of the ISR can be elected, and they truncate
  to its log. With ELR (KIP-966, the default from Kafka 4.1 on), the controller remembers that broker 2 left when the
  ISR fell below min.insync.replicas. Broker 2 has every committed record, so the controller elects it.
kafka: "3.9"
cluster: { config: { auto.leader.rebalance.enable: false } }
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders }
timeline:
  - { at: 1s, send: checkout, records: 20, gets: ok }
  - { isolate: broker 3 }
  - wait: isr(orders-0) == [1, 2]
  - { isolate: broker 2 }
  - wait: isr(orders-0) == [1]
  - { id: power, power_loss: broker 1 }
  - wait: offline(orders-0)
  - { heal: all }
  - wait: fenced(broker 2) == false
  - { start: broker 1 }
  - wait: isr(orders-0) == [1, 2, 3]
variants:
  kafka-3-9: {}
  kafka-4-1: { kafka: "4.1" }
expect:
  - unclean_elections(orders-0) == 0
  - identical(orders-0)
  - kafka-3-9: [leader(orders-0) == 1, lost(checkout) == 20]
  - kafka-4-1: [leader(orders-0) == 2, lost(checkout) == 0]
show:
  - ISR when broker 1 loses power: isr(orders-0) at power
  - next leader: leader(orders)
  - acknowledged records lost: lost(checkout)
plots: [offsets, lost]
ask:
  - question: >-
      Kafka 3.9 has acknowledged 20 records on three replicas, with min.insync.replicas=2. Both followers leave the ISR,
      and the leader loses power before a flush. The followers return first. Do the records survive?
    until: power
    variant: kafka-3-9
    answers:
      - no, the followers truncate to the old leader: lost(checkout) == 20
      - yes, two replicas still have them: lost(checkout) == 0
    overlooked: Only the last member of the ISR can be elected, whatever its log contains.
    next: How many unclean shutdowns can ELR tolerate with min.insync.replicas=2?
    next.answer: >-
      ELR tolerates one unclean shutdown with data loss. In general, it tolerates min.insync.replicas minus one. At
      least two replicas in the ISR or the ELR have every committed record, so one complete replica remains.
