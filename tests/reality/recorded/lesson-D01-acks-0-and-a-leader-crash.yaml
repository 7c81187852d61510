# The set-up of scenarios/museum/D01-acks-0-and-a-leader-crash.yaml as it was recorded, with a cold start.
name: With acks=0, the producer reports success for records that no broker has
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
  - acks-0: [lost(tracker) between 95 and 110, retries(tracker) == 0]
  - acks-1: [lost(tracker) <= 1, retries(tracker) > 0]
