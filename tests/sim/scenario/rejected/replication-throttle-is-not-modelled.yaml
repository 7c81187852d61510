# warning in line 5: is a real Kafka setting that is not modelled
name: replication throttle is not modelled
topics: { t: {} }
timeline:
  - { alter_config: broker 1, set: { follower.replication.throttled.rate: 1000000 }, gets: ok }
