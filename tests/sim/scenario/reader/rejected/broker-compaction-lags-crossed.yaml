# error in line 5: must not be above 'log.cleaner.max.compaction.lag.ms'
name: broker compaction lags crossed
cluster:
  config: { log.cleaner.max.compaction.lag.ms: 1000 }
  brokers.config: { 2: { log.cleaner.min.compaction.lag.ms: 2000 } }
topics: { t: {} }
