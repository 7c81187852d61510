# `fail: 0%` describes the error handling of an application whose records do not fail.
name: An error handler without a failing record
start: warm
duration: 2s
topics: { t: {}, dlt: {} }
producers: { p: { topic: t, rate: 10/s, key: sequence(10) } }
consumers:
  none: { topics: [t], on.failure: { fail: 0%, retries: 9, backoff: 0s, then: skip } }
  none-in-an-interval: { topics: [t], on.failure: { fail: 0%, fail.during: 0s..2s, then: dead_letter(dlt) } }
  one-key: { topics: [t], on.failure: { fail: 0%, fail.keys: [k3], then: skip } }
expect:
  - failures(none) == 0
  - processed(none) == 20
  - failures(none-in-an-interval) == 0
  - given_up(one-key) == 2
