# Does a replication factor of 2 or more guarantee that no data is lost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: data loss with acks=all, min.insync.replicas=1, replication factor, durability guarantee
# keywords: ISR shrinks to leader, zero data loss configuration, prevent data loss, RF=3 min ISR 2
name: Replication prevents data loss only with acks=all and min.insync.replicas >= 2
about: |
  No. With acks=1, the leader acknowledges records that no follower has yet. acks=all waits for the in-sync replicas,
  but with the default min.insync.replicas=1 the ISR can shrink to the leader alone. Here both followers are down, the
  leader keeps acknowledging writes, and then its machine loses power. Acknowledged records are lost. With
  min.insync.replicas=2, the leader rejects writes while it is alone. The producer retries, and nothing is lost.
start: warm
duration: 120s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 100/s } }
timeline:
  - { id: lone, at: 10s, crash: followers of orders-0, for: 60s }
  - { id: power, at: 50s, power_loss: leader of orders-0, for: 10s }
variants:
  acks-1: { producers.shop.config: { acks: 1, enable.idempotence: false } }
  acks-all: {}
  acks-all-minimum-2: { topics.orders.config.min.insync.replicas: 2 }
expect:
  - acks-1: lost(shop) > 1000
  - acks-all: lost(shop) > 1000
  - acks-all-minimum-2: [lost(shop) == 0, failed(shop) == 0]
plots: [latency, lost]
ask:
  - question: >-
      A topic has three replicas, and the producer uses acks=all. Both followers are down when the leader loses power.
      What happens to the records that were acknowledged while the followers were down?
    until: power
    variant: acks-all
    answers:
      - there are no such records: gap(shop) > 55s
      - they survive the power loss: lost(shop) == 0
      - many of them are lost: lost(shop) > 1000
    overlooked: acks=all waits only for the in-sync replicas, and min.insync.replicas defaults to 1.
    next: Which setting makes the leader reject these writes, and what does the producer see?
    next.answer: >-
      min.insync.replicas=2 makes the leader reject them. The producer gets NOT_ENOUGH_REPLICAS and retries until a
      follower is back in the ISR. The application sees an error only if that takes longer than delivery.timeout.ms (2
      min) or the buffer stays full.
