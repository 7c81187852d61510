# L-7 and L-22.
name: records without a key stay on a partition for sticky.partitioning.linger.ms
duration: 5s
topics: { t: { partitions: 50 } }
producers: { p: { topic: t, rate: 1000/s, client: librdkafka } }
variants:
  default: {}
  longer-linger: { producers.p.config.linger.ms: 50 }
  not-sticky: { producers.p.config.sticky.partitioning.linger.ms: 0 }
  consistent: { producers.p.config.partitioner: consistent }
expect:
  - default: runs(p, p50) == 10
  - longer-linger: runs(p, p50) == 100
  - not-sticky: runs(p, p50) == 1
  - consistent: log_end(t-0) == 5000
