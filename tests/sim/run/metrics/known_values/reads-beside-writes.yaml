name: old records are read while others are written
duration: 60s
settle: 0s
cluster: { host: { page.cache: 1MB }, disk: { throughput: 100MB/s, writeback: 5s } }
topics:
  t: { assignment: [[1]] }
  old: { assignment: [[1]], preload: { records: 2000, spacing: 1s, value.size: 1MB } }
producers:
  live: { topic: t, rate: 50/s, value.size: 1MB, config: { max.request.size: 2000000 } }
consumers:
  backfill: { topics: [old], members: { 1: { start: 10s } }, config: { auto.offset.reset: earliest } }
variants:
  alone: { producers.live.rate: 1/min }
  beside: {}
expect:
  - alone: last(delivered(backfill)) - first(delivered(backfill)) between 20s and 25s
  - beside: last(delivered(backfill)) - first(delivered(backfill)) between 28s and 35s
  - delivered(backfill) == 2000
