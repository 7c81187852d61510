name: before Kafka 2.1, zstd is ignored in each place
kafka: "2.0"
duration: 20s
topics: { t: {} }
producers: { p: { topic: t, rate: 5/s } }
variants:
  of-the-brokers: { cluster.config.compression.type: zstd }
  of-the-topic: { topics.t.config.compression.type: zstd }
  altered: { timeline: [{ at: 1s, alter_config: t, set: { compression.type: zstd } }] }
  restarted: { timeline: [{ at: 1s, restart: all brokers, config: { compression.type: zstd } }] }
  rejected: { timeline: [{ at: 1s, create_topic: u, config: { compression.type: zstd }, gets: INVALID_CONFIG }] }
expect:
  - recompressed() == 0
