name: a topic without its own cleanup.policy follows the brokers, and a compacted topic rejects records without a key
duration: 4s
cluster: { config: { log.cleanup.policy: [compact] } }
topics: { follows: {}, own: { config: { cleanup.policy: delete } } }
producers:
  early: { topic: follows, rate: 10/s, stop: 1s }
  late: { topic: follows, rate: 10/s, start: 3s }
  other: { topic: own, rate: 10/s }
timeline:
  - { at: 2s, alter_config: all brokers, set: { log.cleanup.policy: delete }, gets: ok }
expect:
  - acked(early) == 0
  - acked(late) > 0
  - failed(other) == 0
