# What happens in a broker restart if min.insync.replicas equals the replication factor?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: min.insync.replicas=3, replication factor 3, NOT_ENOUGH_REPLICAS, write outage, restart, misconfiguration
name: With min.insync.replicas equal to the replication factor, every restart stops acks=all writes
about: |
  The leader rejects every acks=all record with NOT_ENOUGH_REPLICAS until the broker is back in the ISR. It appends none
  of them, so the producer's retries create no duplicates. Records with acks=1 are still accepted. With
  min.insync.replicas=2 the same restart causes no outage.
start: warm
duration: 35s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 3 } }
producers:
  checkout: { topic: orders, rate: 10/s, phase: 0s, config: { acks: all } }
  tracker: { topic: orders, rate: 10/s, config: { acks: 1 } }
timeline:
  - { id: maintenance, at: 3s, shutdown: broker 3, for: 15s }
variants:
  min-isr-3: {}
  min-isr-2: { topics.orders.config.min.insync.replicas: 2 }
expect:
  - lost(checkout) == 0
  - failed(checkout) == 0
  - duplicated(checkout) == 0
  - gap(tracker) < 1s
  - min-isr-3: [gap(checkout) > 15s, "errors(checkout, NOT_ENOUGH_REPLICAS) > 0"]
  - min-isr-2: gap(checkout) < 1s
plots: [latency]
labels: { checkout: acks=all, tracker: acks=1 }
ask:
  - question: >-
      A topic has three replicas and min.insync.replicas=3. A follower is shut down cleanly for 15 s. What happens to a
      producer with acks=all?
    until: maintenance
    variant: min-isr-3
    answers:
      - it cannot write until the follower is back: gap(checkout) > 15s
      - it continues, because the shutdown was clean: gap(checkout) < 1s
    overlooked: A broker that shuts down leaves the ISR, which is then smaller than the minimum.
    next: How many failures does min.insync.replicas=2 tolerate with three replicas?
    next.answer: >-
      The partition tolerates one failure. With two in-sync replicas left, acks=all writes continue. After a second
      failure, the leader rejects them, but the remaining in-sync replica still has every acknowledged record.
