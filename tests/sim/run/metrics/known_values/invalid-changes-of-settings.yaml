name: brokers and the controller check a changed setting together with the settings in force
topics: { t: { config: { cleanup.policy: compact, max.compaction.lag.ms: 10000 } } }
timeline:
  - { alter_config: all brokers, set: { log.retention.ms: 0 }, gets: INVALID_REQUEST }
  - { alter_config: broker 2, set: { log.roll.ms: 0 }, gets: INVALID_REQUEST }
  - { alter_config: all brokers, set: { log.retention.ms: -1 }, gets: ok }
  - { alter_config: t, set: { min.compaction.lag.ms: 60000 }, gets: INVALID_CONFIG }
  - { alter_config: t, set: { min.compaction.lag.ms: 10000 }, gets: ok }
  - { create_topic: u, config: { min.compaction.lag.ms: 2, max.compaction.lag.ms: 1 }, gets: INVALID_CONFIG }
  - { alter_config: all brokers, set: { log.cleaner.max.compaction.lag.ms: 5000 }, gets: ok }
  - { create_topic: v, config: { min.compaction.lag.ms: 6000 }, gets: INVALID_CONFIG }
