# Does acks=all wait for a follower that is about to join the ISR?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-497, maximal ISR, AlterPartition, pending ISR expansion, high watermark
name: The high watermark waits for a follower from the moment that the leader proposes it for the ISR
about: |
  Yes. The leader asks the controller to add broker 3, and the request is delayed. The leader cannot know whether the
  controller has already added broker 3, which could then be elected. So the high watermark waits for the old and the
  proposed members, the maximal ISR (KIP-497). Here broker 3 stops fetching, and m1 waits 6 s for it, although the ISR
  is still 1,2. Before Kafka 2.7 a leader wrote the ISR to ZooKeeper itself and blocked the partition during that write.
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders }
  setup: { topic: orders, config: { acks: 1 } }
timeline:
  - { id: behind, at: 1s, hold: Fetch response, to: broker 3 }
  - { send: setup, values: [m0], gets: ok }
  - wait: isr(orders-0) == [1, 2]
  - { id: proposal, hold: AlterPartition request }
  - { release: behind }
  - wait: held(proposal) == 1
  - { id: stall, hold: Fetch response, to: broker 3, for: 6s }
  - { send: checkout, values: [m1], wait: false }
  - { wait: 5s }
  - expect: ["isr(orders-0) == [1, 2]", log_end(orders-0 on broker 2) == 2, high_watermark(orders-0) == 1]
  - wait: acked(checkout) == 1
expect:
  - latency(checkout, max) between 5.9s and 6.2s
  - lost(checkout) == 0
show:
  - ISR while broker 3 is proposed and does not fetch: isr(orders-0) at 8s
  - log end offset on broker 1: log_end(orders-0 on broker 1) at 8s
  - log end offset on broker 2: log_end(orders-0 on broker 2) at 8s
  - log end offset on broker 3 (proposed): log_end(orders-0 on broker 3) at 8s
  - high watermark: high_watermark(orders-0) at 8s
plots: [offsets]
ask:
  - question: >-
      The ISR is 1,2. The leader has asked to add broker 3 and has no response yet. Broker 3 stops fetching for 6 s.
      When is an acks=all record acknowledged?
    until: stall
    answers:
      - when broker 3 has it too: latency(checkout, max) > 5s
      - as soon as brokers 1 and 2 have it: latency(checkout, max) < 1s
    overlooked: The controller may already count broker 3 as in sync.
    next: For how long does the leader count a replica that it wants to remove?
    next.answer: >-
      The leader counts it until the controller has confirmed the smaller ISR. Before that, the controller could still
      elect the replica, so the high watermark must keep waiting for it.
