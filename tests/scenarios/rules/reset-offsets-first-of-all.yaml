name: an operator sets offsets in a cluster in which no group has committed yet
# FindCoordinator creates __consumer_offsets (AutoTopicCreationManager); the tool's commit then succeeds.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { linger.ms: 0 } }
consumers:
  g: { assign: [t-0], start: manual, config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - { send: p, values: [a, b, c] }
  - { reset_offsets: g, offsets: { t-0: 2 }, gets: ok }
expect:
  - committed(g, t-0) == 2
