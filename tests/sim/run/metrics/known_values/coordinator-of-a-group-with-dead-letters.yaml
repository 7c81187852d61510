name: the coordinator of a group that writes dead letters is the group coordinator
duration: 10s
topics: { orders: {}, dlt: {} }
consumers:
  billing: { topics: [orders], on.failure: { fail: 1%, then: dead_letter(dlt) } }
timeline:
  - { id: kill, at: 5s, crash: coordinator of billing }
expect:
  - elections(__consumer_offsets) > 0
