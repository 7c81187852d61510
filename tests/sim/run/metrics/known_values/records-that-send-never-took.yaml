name: the buffer is full, and the application stands still
duration: 35s
settle: 0s
cluster: { brokers: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 1000/s, config: { buffer.memory: 100000 } } }
timeline: [{ at: 5s, crash: broker 1 }]
expect:
  - not_taken(p) between 28000 and 30000
  - sent(p) == 35000 - not_taken(p)
