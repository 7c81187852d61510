# What does a producer with acks=0 learn when the leader crashes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: acks=0, fire and forget, silent data loss, leader crash, socket buffer, callback success, offset -1
name: With acks=0, the producer reports success for records that no broker has
about: |
  Nothing about its records. With acks=0 a record counts as sent when it is written to the socket. Here the leader
  stalls for 2 s and then crashes. The records in its socket buffer are lost, but every callback reports success. The
  producer sees only a closed connection. Rarely, it also loses the records that waited for the failover, because it
  sends them before the new leader is ready. With acks=1 it retries the unanswered records at the new leader.
start: warm
duration: 25s
topics:
  clicks: { assignment: [[1, 2, 3]] }
producers:
  tracker: { topic: clicks, rate: 50/s, config: { acks: 0 } }
timeline:
  - { id: stall, at: 5s, freeze: broker 1 }
  - { at: 7s, crash: broker 1 }
variants:
  acks-0: {}
  acks-1: { producers.tracker.config.acks: 1 }
expect:
  - failed(tracker) == 0
  - acks-0: [lost(tracker) between 95 and 110 at 11s, retries(tracker) == 0]    # before the election
  - acks-1: [lost(tracker) <= 1, retries(tracker) > 0]
plots: [latency, lost]
ask:
  - question: >-
      A producer sends 50 records per second with acks=0. The leader stalls for 2 s and then crashes. What happens to
      the records of those 2 s?
    until: stall
    variant: acks-0
    answers:
      - they are lost, and the callbacks report success: lost(tracker) > 90
      - they are lost, and the callbacks report errors: failed(tracker) > 90
      - the producer retries them at the new leader: retries(tracker) > 0
    overlooked: With acks=0 the broker never responds, so the producer cannot know which records arrived.
    next: Does acks=1 prevent every loss?
    next.answer: >-
      No, because with acks=1 the leader acknowledges a record before the followers have it. If the leader crashes in
      that window, the new leader lacks the record. Use acks=all with min.insync.replicas=2 to prevent this.
