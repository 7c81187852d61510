name: poll() after unsubscribe()
# ClassicKafkaConsumer.poll: IllegalStateException, "Consumer is not subscribed to any topics or assigned any partitions"
topics: { t: { partitions: 2 } }
consumers:
  c: { topics: [t], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { poll: c/1, timeout: 5s }
  - { unsubscribe: c/1 }
  - { poll: c/1, timeout: 1s, gets: IllegalStateException }
