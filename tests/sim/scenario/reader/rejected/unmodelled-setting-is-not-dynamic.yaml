# error in line 5: is not a dynamic setting
name: unmodelled setting is not dynamic
topics: { t: {} }
timeline:
  - { alter_config: all brokers, set: { auto.create.topics.enable: false } }
