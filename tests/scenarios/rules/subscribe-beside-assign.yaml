name: subscribe() of a consumer that has called assign()
# SubscriptionState.setSubscriptionType: IllegalStateException, "Subscription to topics, partitions and pattern are mutually exclusive".
topics: { t: { partitions: 2 } }
consumers:
  other: { topics: [t] }
  c: { assign: [t-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { poll: c/1 }
  - { subscribe: c/1, to: [t], gets: IllegalStateException }
  - { poll: c/1 }
expect:
  - assignment(c/1) == [t-0]
