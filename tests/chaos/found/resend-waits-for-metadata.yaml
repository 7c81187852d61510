# The run ends while the repeat of a stored record waits for a partition that does not exist.
name: a resend waits for metadata
duration: 12s
settle: 1min
topics: { orders: { partitions: 2 } }
producers: { checkout: { topic: orders, rate: 20/s } }
timeline:
  - { at: 5820ms, resend: checkout, records: [0, 1], partition: 4 }
