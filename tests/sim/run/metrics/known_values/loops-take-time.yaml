name: an application that reacts to a failure at once still lets time pass
duration: 2s
settle: 3s
topics: { t: {}, u: { preload: { records: 1 } } }
producers:
  too-large: { topic: t, rate: 10/s, value.size: 2MB, on.failure: resend }
  awaiting: { topic: t, rate: await(1), value.size: 2MB }
  impatient: { topic: t, rate: 10/s, on.failure: resend, config: { max.block.ms: 0 } }
consumers:
  g: { assign: [u-0], on.failure: { then: retry, backoff: 0s }, config: { auto.offset.reset: earliest } }
expect:
  - failed(too-large) == 20                 # a record that is too large is not resent
  - failed(awaiting) between 1000 and 2001  # one attempt each millisecond
  - in_log(impatient) == 20
  - retried(g) between 1000 and 5200
