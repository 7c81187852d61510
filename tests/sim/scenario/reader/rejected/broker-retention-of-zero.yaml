# error in line 3: 'log.retention.hours' must be at least 1
name: broker retention of zero
cluster: { config: { log.retention.hours: 0 } }
topics: { t: {} }
