name: A consumer skips three records, processes three others, and then seeks to the beginning
start: warm
duration: 10s
topics: { keyed: {}, keyless: {} }
producers: { first: { topic: keyed }, second: { topic: keyed }, single: { topic: keyless } }
consumers:
  plain: { topics: [keyed, keyless] }
  threads: { topics: [keyed, keyless], workers: 1 }
timeline:
  - { at: 1s, pause: [plain, threads] }
  - { at: 2s, send: first, batches: [[[a, v], [b, v], [c, v]]] }
  - { at: 3s, send: second, batches: [[[a, v], [c, v], [d, v]]] }
  - { at: 3s, send: single, records: 6 }
  - { at: 4s, seek: [plain, threads], to: 3 }
  - { at: 5s, resume: [plain, threads] }
  - { at: 7s, seek: [plain, threads], to: beginning }
expect:
  - processed_out_of_order(plain, keyed-0) == 2  # a and c
  - processed_out_of_order(plain, keyless-0) == 3
  - processed_out_of_order(threads) == 5
  - processed_again(plain) == 6
