# The link between a leader and a follower fails in one direction. How is that detected, and when?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: asymmetric network partition, one-way link failure, replica.lag.time.max.ms, ISR shrink
# keywords: follower cannot fetch, partial network partition, under-replicated partitions, gray failure, firewall
name: A one-way link failure blocks acks=all until the leader shrinks the ISR
about: |
  The leader detects this asymmetric network partition. Fetching needs both directions, so it does not matter which one
  fails. The controller still receives heartbeats from all brokers and fences none. The leader removes a follower from
  the ISR when it has not caught up for replica.lag.time.max.ms (10 s here). It checks at intervals of half that time,
  so this takes 10 to 15 s. Until then acks=all writes wait. acks=1 writes are acknowledged, but consumers cannot read
  them yet.
start: warm
duration: 60s
cluster: { config: { replica.lag.time.max.ms: 10s } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  careful: { topic: t, rate: 25/s, config: { acks: all } }
  hasty: { topic: t, rate: 25/s, config: { acks: 1, enable.idempotence: false } }
consumers:
  reader: { topics: [t] }
timeline:
  - { id: cut, at: 12s, cut: broker 3, from: broker 1, for: 30s }
variants:
  requests-lost: { timeline.cut.direction: out }
  replies-lost: { timeline.cut.direction: in }
  both: {}
expect:
  - elapsed(cut, isr(t-0) == [1, 2]) between 9.5s and 15.6s
  - fenced(broker 3) never
  - elections(t-0) == 0
  - gap(careful) between 9s and 16s        # until the ISR shrinks
  - gap(hasty) < 0.5s
  - end_to_end(reader, max) between 9s and 16s     # the high watermark stops for both producers' records
  - errors(careful) == 0
  - lost() == 0
  - isr_expands(t-0) == 1                  # broker 3 rejoins after the link heals, at the next TCP SYN retry
  - identical(t)
labels: { careful: producer with acks=all, hasty: producer with acks=1 }
plots: [latency]
ask:
  - question: >-
      Packets from follower broker 3 to the leader are dropped. The other direction works. Which component detects the
      failure?
    until: cut
    variant: requests-lost
    answers:
      - the controller, which fences broker 3: fenced(broker 3) ever
      - the leader, which shrinks the ISR:
          - fenced(broker 3) never
          - isr_shrinks(t-0) >= 1
      - none, because one direction still works: isr_shrinks(t-0) == 0
    overlooked: >-
      The controller still receives heartbeats from all brokers. Only the leader sees that the follower's fetches stop.
    next: Does it matter which direction fails?
    next.answer: >-
      No. A fetch needs both a request and a response, so replication stops in either case. The leader removes the
      follower from the ISR after 10 to 15 s here.
