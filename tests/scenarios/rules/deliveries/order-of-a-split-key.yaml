name: a key loses its order across two members, and redeliveries do not count
# The first member finishes its records 0, 2, 4, 6 and 8 one second apart, after the second has finished record 9.
start: warm
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 100/s, count: 10, start: 1s, key: uniform(1), partition: round_robin } }
consumers: { g: { topics: [t], members: 2 } }
timeline:
  - { at: 0s, slow: g/1, process: 1s }
  - { at: 20s, seek: g, to: beginning }
expect:
  - out_of_key_order(g) == 5
  - out_of_key_order(g) == 2 before 3.5s
  - redelivered(g) == 10
  - end_to_end(g, max) > 18s
  - first_delivery(g, max) < 4s  # record 8 waits for at most four others
  - time_to_processed(g, max) between 4.9s and 5s
  - time_to_processed(g, max) between 1.9s and 2s before 3.5s
