# Two groups dead-letter the same records. One does so twice after a crash, and the topic then loses its last records.
name: Dead letters that are repeated, processed and lost
start: warm
duration: 50s
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics:
  orders: { assignment: [[3]] }
  dead: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } }
producers: { shop: { topic: orders, rate: 10/s } }
consumers:
  billing: { topics: [orders], on.failure: { fail: 30%, then: dead_letter(dead) },
             config: { session.timeout.ms: 6000 } }
  mail: { topics: [orders], on.failure: { fail: 30%, then: dead_letter(dead) } }
  repair: { topics: [dead] }
timeline:
  - { at: 4s, crash: billing, for: 1s }
  - { at: 15s, cut: broker 1, from: broker 2, for: 15s }
  - { at: 22s, shutdown: repair }
  - { at: 28s, crash: broker 1 }
