name: a frozen process finishes at most its current record
# The second of 10 records ends with the freeze at 8.5 s, and the other 8 take 1 s each.
start: warm
duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, burst: 10, count: 10, start: 1s } }
consumers:
  plain: { topics: [t], process: 1s }
  worker: { topics: [t], process: 1s, workers: 1 }
  slowed: { topics: [t], process: 1s }
  killed: { topics: [t], process: 1s, commit: before }
  waiting: { topics: [t], process: 1s, process.poll: 2s }
  tracked: { topics: [t], process: 1s, process.poll: 2s, deduplicate: id }
timeline:
  - { at: 2.5s, freeze: [plain, worker, slowed, killed, waiting, tracked], for: 6s }
  - { at: 5s, slow: slowed, process: 2s }
  - { at: 7s, crash: killed }
expect:
  - processed(plain) == 2 at 9s
  - time_to_processed(plain, max) between 15.49s and 15.51s
  - time_to_processed(worker, max) between 15.49s and 15.51s
  - time_to_processed(slowed, max) between 23.49s and 23.51s
  - time_to_processed(waiting, max) between 17.49s and 17.51s  # its first record had not begun
  - time_to_processed(tracked, max) between 17.49s and 17.51s
  - processed(killed) == 1
  - never_processed(killed) == 9
