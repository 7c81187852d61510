name: The offsets that a transaction commits count for the time lag
start: warm
duration: 30s
topics: { in: {}, out: {} }
producers: { shop: { topic: in, rate: 2/s } }
pipelines: { relay: { from: [in], to: out, delivery: transactional } }
expect:
  - max(committed_time_lag(relay-group)) < 500ms  # each record is committed before the next one is sent
