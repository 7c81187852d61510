# error in line 5: cannot change while a broker runs
name: unmodelled setting is not dynamic
topics: { t: {} }
timeline:
  - { alter_config: all brokers, set: { auto.create.topics.enable: false } }
