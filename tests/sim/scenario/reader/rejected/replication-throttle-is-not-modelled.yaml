# warning in line 5: is not modelled and has no effect
name: replication throttle is not modelled
topics: { t: {} }
timeline:
  - { alter_config: broker 1, set: { follower.replication.throttled.rate: 1000000 }, gets: ok }
