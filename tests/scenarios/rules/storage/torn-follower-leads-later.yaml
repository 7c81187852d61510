name: A follower appends after a torn batch that a clean start left, and consumers fail once it leads
settle: 0s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { w: { topic: t, config: { batch.size: 0 } } }
consumers:
  r: { assign: [t-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: w, records: 60 }
  - { shutdown: broker 1 }
  - { damage: broker 1, partition: t-0, cut: 30B }
  - { start: broker 1 }
  - wait: under_replicated() == 0
  - { send: w, records: 60 }
  - { elect: t, type: preferred }
  - wait: 2s
  - { poll: r, timeout: 5s, gets: ok }
  - { poll: r, timeout: 5s, gets: KafkaException }
  - expect: [delivered(r) == 59]
  - { seek: r, to: 61 }                            # before the next index entry
  - { poll: r, timeout: 5s, gets: KafkaException }
  - { seek: r, to: 100 }
  - { poll: r, timeout: 5s, gets: ok }
  - { restart: broker 1 }                          # an index entry follows the torn batch, so the start succeeds
  - wait: under_replicated() == 0
    within: 20s
expect:
  - delivered(r) == 79
  - lost(w) == 0
