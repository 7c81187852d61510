name: The most specific quota wins, and the clients of a user share the user's quota (R6.4)
duration: 20s
settle: 0s
cluster: { brokers: 1 }
topics: { t: {} }
producers:
  a: { topic: t, rate: 10/s, value.size: 4KB, principal: shop }
  b: { topic: t, rate: 10/s, value.size: 4KB, principal: shop }
  c: { topic: t, rate: 10/s, value.size: 4KB, principal: bank }
timeline:
  - { id: q, at: 0s, quota: user shop, producer_byte_rate: 50KB/s }
  - { id: other, at: 0s, quota: c, producer_byte_rate: 1MB/s }
variants:
  shared: {}
  each-client: { timeline.q: { client: default } }
  own-entry: { timeline.other: { quota: user shop, client: a } }
  user-before-client: { timeline.other: { quota: default user, producer_byte_rate: 10KB/s } }
  default-client: { timeline.other: { quota: default client, producer_byte_rate: 10KB/s }, timeline.q: { producer_byte_rate: 1MB/s } }
expect:
  - shared: ["throttled(a, max) > 0s", "throttled(b, max) > 0s", "throttled(c, max) == 0s"]
  - each-client: ["throttled(a, max) == 0s", "throttled(b, max) == 0s"]
  - own-entry: ["throttled(a, max) == 0s", "throttled(b, max) == 0s"]
  - user-before-client: ["throttled(c, max) > 0s"]
  - default-client: ["throttled(a, max) == 0s", "throttled(c, max) > 0s"]
