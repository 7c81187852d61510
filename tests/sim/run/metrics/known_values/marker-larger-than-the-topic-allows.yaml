name: a transaction does not complete if max.message.bytes is below the size of its marker
duration: 2s
settle: 2s
topics: { t: { config: { max.message.bytes: 1 } } }
producers:
  p: { topic: t, rate: 10/s, transaction: { every: 5 records }, config: { transactional.id: p } }
expect:
  - acked(p) == 0
