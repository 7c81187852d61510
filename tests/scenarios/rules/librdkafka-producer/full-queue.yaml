# L-5 and L-15. The real library accepted 100,000 records, returned _QUEUE_FULL after 10 s, and failed the records
# between 300 s and 310 s after they were produced.
name: the only replica is gone, and the application sends 10,000 records a second
duration: 320s
topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 10000/s, stop: 45s } }
timeline:
  - { at: 5s, crash: broker 1 }
variants:
  java: {}
  waits: { producers.p.client: librdkafka }
  fails: { producers.p.client: librdkafka, producers.p.on.queue.full: fail }
expect:
  - java: ["exceptions(p, TimeoutException) > 280000", "blocked(p, max) > 50s"]
  - waits: ["exceptions(p, _MSG_TIMED_OUT) between 100000 and 100001", "exceptions(p, _QUEUE_FULL) == 0"]
  - fails: ["exceptions(p, _MSG_TIMED_OUT) == 100000", "exceptions(p, _QUEUE_FULL) between 299000 and 301000"]
