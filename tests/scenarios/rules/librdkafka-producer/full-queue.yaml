# L-5 and L-15. The real library accepted 100,000 records, returned _QUEUE_FULL after 10 s, and failed the records
# between 300 s and 310 s after they were produced.
name: the only replica is gone, and the application sends 10,000 records a second
duration: 45s
settle: 300s
topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 10000/s } }
timeline:
  - { at: 5s, crash: broker 1 }
variants:
  java: {}
  waits: { producers.p.client: librdkafka }
  fails: { producers.p.client: librdkafka, producers.p.on.queue.full: fail }
expect:
  - java: sent(p) - acked(p) in 280000..310000
  - waits: ["exceptions(p, _MSG_TIMED_OUT) >= 100000", "exceptions(p, _QUEUE_FULL) <= 1", not_taken(p) in 299000..301000]
  - fails: ["exceptions(p, _MSG_TIMED_OUT) == 100000", "exceptions(p, _QUEUE_FULL) in 299000..301000"]
