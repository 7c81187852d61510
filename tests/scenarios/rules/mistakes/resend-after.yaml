name: a record is sent again after each timeout, until its first copy has a result
start: warm
duration: 20s
topics: { t: {} }
producers: { p: { topic: t, rate: await(1), count: 1, start: 2s, resend.after: 2s } }
timeline:
  - { at: 1s, hold: Produce response, for: 8s }
variants:
  one-record: {}
  librdkafka: { producers.p.client: librdkafka }
  two-loops: { producers.p: { rate: await(2), count: 10 } }
  short-hold: { producers.p.resend.after: 8s }
expect:
  # The responses are held until 9 s, so the application sends at 2 s, 4 s, 6 s and 8 s.
  - one-record: [sent(p) == 4, duplicated(p) == 3, in_log(p) == 1]
  - librdkafka: [sent(p) == 4, duplicated(p) == 3, in_log(p) == 1]
  - two-loops: [duplicated(p) == 6, in_log(p) == 10]
  - short-hold: [sent(p) == 1, duplicated(p) == 0]
