name: subscribe(list) of a consumer that has subscribed by pattern
# setSubscriptionType: AUTO_PATTERN and AUTO_TOPICS exclude each other until unsubscribe().
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers:
  c: { pattern: "t|u", process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { poll: c/1, timeout: 5s }
  - { subscribe: c/1, to: [t], gets: IllegalStateException }
  - { poll: c/1, timeout: 5s }
expect:
  - assignment(c/1) == [t-0, t-1, u-0, u-1]
