# The leader's host drops off the network. Why do producers hang for 30 s when failover takes only 10 s?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: request.timeout.ms, producer hangs, slow failover, failover time, unreachable broker, no TCP reset
# keywords: half-open connection, black hole, host failure vs process crash, REQUEST_TIMED_OUT
name: If the leader's host is unreachable, clients wait for request.timeout.ms
about: |
  Two timeouts run independently. The controller fences the broker and elects a new leader 7 to 10 s after the failure
  (broker.session.timeout.ms). A producer receives neither a response nor a TCP reset. It waits until its oldest request
  reaches request.timeout.ms (30 s), and only then asks another broker for metadata. A lower request.timeout.ms shortens
  the outage. TCP keepalive and broker.session.timeout.ms do not. If only the process is killed, its connections are
  reset immediately. Clients then wait only for the election and up to 1 s for metadata.
start: warm
duration: 180s
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  patient: { topic: t, rate: 40/s, config: { acks: all } }
  hasty: { topic: t, rate: 40/s, config: { acks: 1, enable.idempotence: false } }
  quick: { topic: t, rate: 40/s, config: { acks: all, request.timeout.ms: 10s } }
  late: { topic: t, rate: 40/s, start: 140s, config: { acks: all } }     # sees only the process crash
consumers:
  reader: { assign: [t-0], config: { auto.offset.reset: latest } }
timeline:
  - { id: silence, at: 5s, isolate: broker 1, for: 60s }
  - { id: kill, at: 150s, crash: leader of t-0, for: 20s }
expect:
  - elapsed(silence, leader(t-0) == 2) between 6.9s and 10.3s
  - gap(patient) between 29.8s and 31.4s
  - gap(hasty) between 29.8s and 31.4s
  - gap(quick) between 9.8s and 11.7s
  - gap(reader) between 18s and 31.5s      # measured from the new leader's first record
  - gap(late) between 7s and 11.4s
  - lost(patient) == 0
  - duplicated(patient) == 0
  - lost(hasty) < 20
labels:
  patient: producer with acks=all
  hasty: producer with acks=1
  quick: producer with a 10 s request timeout
  late: producer that starts at 140 s
ask:
  - question: >-
      The leader's network interface fails, and a new leader is elected after 7 to 10 s. How long does a producer with
      default settings wait?
    until: silence
    answers:
      - about 30 s, until its request times out: gap(patient) between 29.8s and 31.4s
      - about 60 s, until the host is back: gap(patient) > 55s
      - about 10 s, until the failover is complete: gap(patient) < 12s
    overlooked: >-
      Without a response or a TCP reset, the producer waits for request.timeout.ms before it asks another broker.
    next: What changes if the broker process is killed instead?
    next.answer: >-
      The operating system resets the connections, so clients notice the failure immediately. They wait only for the
      leader election (7 to 10 s) and up to 1 s for new metadata, instead of 30 s.
show:
  - write outage, host unreachable, 30 s timeout, acks=all: gap(patient)
  - ... acks=1: gap(hasty)
  - ... request.timeout.ms of 10 s: gap(quick)
  - write outage, process killed: gap(late)
plots: [latency]
