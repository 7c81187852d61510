name: The consumer and the producer of a pipeline have the pipeline's name as their client id (R6.4)
duration: 15s
settle: 0s
topics: { t: {}, u: {} }
producers: { p: { topic: t, rate: 10/s, value.size: 4KB } }
pipelines: { enrich: { from: [t], to: u } }
variants:
  reading: { timeline: [{ at: 0s, quota: enrich, consumer_byte_rate: 10KB/s }] }
  writing: { timeline: [{ at: 0s, quota: enrich, producer_byte_rate: 10KB/s }] }
expect:
  - reading: ["throttled(enrich-group, max) > 0s", "throttled(enrich, max) == 0s"]
  - writing: ["throttled(enrich-group, max) == 0s", "throttled(enrich, max) > 0s"]
