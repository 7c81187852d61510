name: a member stops fetching a topic as soon as its subscription no longer has it
# SubscriptionState.isFetchableAndSubscribed. The partition is revoked only after the next heartbeat.
topics: { t: {}, u: {} }
producers: { p: { topic: u, rate: 20/s } }
consumers:
  g: { topics: [t, u], start: 0s, config: { group.protocol: consumer } }
timeline:
  - { at: 6s, subscribe: g/1, to: [t] }
  - { id: changed, at: 6.5s, expect: "assignment(g/1) == [t-0, u-0]" }
  - { at: 11s, expect: "assignment(g/1) == [t-0]" }
settle: 0s
expect:
  - delivered(g) == 0 after changed
  - callbacks(g/1, revoked) == 1
