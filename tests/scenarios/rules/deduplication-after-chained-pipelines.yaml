# An output has the id of its first input, however many pipelines lie between and however late it is read.
name: a late pipeline in a shared group deduplicates the outputs of a chain
duration: 60s
topics: { t: {}, first: {}, second: {}, other: {}, out: {} }
producers:
  p: { topic: t, rate: 20/s, config: { linger.ms: 500, enable.idempotence: false, request.timeout.ms: 1000 } }
pipelines:
  a: { from: t, to: first, consumer.config: { auto.offset.reset: earliest } }
  b: { from: first, to: second, consumer.config: { auto.offset.reset: earliest } }
  idle: { from: other, to: out, group: shared, consumer.config: { auto.offset.reset: earliest } }
  late: { from: second, to: out, group: shared, deduplicate: id, start: 40s, consumer.config: { auto.offset.reset: earliest } }
timeline: [{ at: 10s, drop: Produce response, to: p, count: 1 }]
expect:
  - log_end(t-0) > sent(p)
  - log_end(out-0) == sent(p)
