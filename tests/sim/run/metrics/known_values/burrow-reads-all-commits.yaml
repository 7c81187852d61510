name: Burrow reads the commits of transactions and of offset resets
start: warm
duration: 130s
topics: { in: {}, out: {} }
producers: { shop: { topic: in, rate: 2/s } }
consumers: { billing: { topics: [in], stop: 20s } }
pipelines: { relay: { from: [in], to: out, delivery: transactional } }
timeline:
  - { at: 25s, reset_offsets: billing, to: beginning }
expect:
  - burrow(relay-group) == OK always
  - burrow(billing, in-0) == OK at 24s
  - burrow(billing, in-0) == REWIND at 26s
  - committed_time_lag(billing) between 25s and 26.1s at 26s  # the age of the first record
