name: a group reads at most one checkpoint interval, one commit interval and offset.lag.max again, and skips nothing
duration: 130s
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 1000/s, config: { linger.ms: 50 } } }
consumers: { billing: { topics: [orders], config: { auto.offset.reset: earliest } } }
mirror: {}
timeline:
  - { at: 119.9s, power_loss: all brokers }
  - { at: 125s, fail_over: clients, offsets: translated }
expect:
  - redelivered(billing) between 59700 and 65100
  - skipped(billing) == 0
  - unread(billing) == 0
