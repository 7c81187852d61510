# A request times out and is retried, and then the original request arrives. Is the record stored twice?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: delayed request, retry after timeout, duplicate out of order, enable.idempotence, sequence number
# keywords: request.timeout.ms, reconnect, REQUEST_TIMED_OUT, max.in.flight.requests.per.connection=1
name: Without idempotence, a delayed request writes a duplicate out of order
about: |
  Yes, unless enable.idempotence=true. Closing a connection does not cancel a request in flight. After
  request.timeout.ms the producer reconnects, retries record `a` and then sends `b`. The original request with `a`
  arrives last. Without idempotence the broker cannot recognize it and appends it after `b`. The log then holds an
  out-of-order duplicate, although each record was acknowledged once. With idempotence the broker finds the sequence
  number among the producer's last five batches and drops the duplicate.
duration: 20s
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  p:
    topic: t
    config: { acks: all, request.timeout.ms: 4000, delivery.timeout.ms: 30000, max.in.flight.requests.per.connection: 1 }
timeline:
  - { id: late, at: 2s, hold: Produce request, from: p, to: leader of t-0, count: 1 }
  - { id: a, send: p, values: [a], gets: ok }      # the request is held and times out after 4 s
  - { id: b, send: p, values: [b], gets: ok }
  - expect:
      - values(t-0) == [a, b]
  - { id: arrives, release: late }
variants:
  plain: { producers.p.config.enable.idempotence: false }
  idempotent: {}
expect:
  - held(late) == 1
  - retries(p) == 1
  - acked(p) == 2
  - lost(p) == 0
  - plain: values(t-0) == [a, b, a]
  - plain: duplicated(p) == 1
  - plain: reordered(p) == 1
  - idempotent: values(t-0) == [a, b]
  - idempotent: duplicated(p) == 0
  - idempotent: reordered(p) == 0
  - latency(p, max) between 4s and 4.5s
ask:
  - question: >-
      Idempotence is off. A request with record a times out. The producer retries a and then sends b. Now the original
      request arrives. What does the log contain?
    until: arrives
    variant: plain
    answers:
      - a, b: values(t-0) == [a, b]
      - a, b, a: values(t-0) == [a, b, a]
      - a, a, b: values(t-0) == [a, a, b]
    overlooked: Closing a connection does not cancel a request that is already in flight.
    next: What changes with enable.idempotence=true?
    next.answer: >-
      The log contains only a, b. The broker finds the sequence number of the late request among the producer's last
      five batches and does not append the record again.
show:
  - log after the retry of a and the send() of b: values(t-0) at arrives
  - log after the delayed request with a arrives: values(t-0)
plots: ordering
labels: { p: producer }
