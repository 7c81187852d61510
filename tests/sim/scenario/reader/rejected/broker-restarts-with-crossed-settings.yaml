# error in line 6: must not be above 'replica.lag.time.max.ms'
name: broker restarts with crossed settings
cluster: { config: { replica.lag.time.max.ms: 1000 } }
topics: { t: {} }
timeline:
  - { restart: broker 2, config: { replica.fetch.wait.max.ms: 2000 } }
