# I restart a broker immediately after a clean shutdown. Why does it take about 10 s to rejoin the cluster?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: DUPLICATE_BROKER_REGISTRATION, DuplicateBrokerRegistrationException, broker restart, slow broker startup
# keywords: broker registration, broker.session.timeout.ms, KRaft, pod restart
name: Since Kafka 4.0, a restarted broker cannot register until its old session expires
about: |
  The controller keeps a session for every broker that has sent a heartbeat, even after a clean shutdown. It rejects the
  new process with DUPLICATE_BROKER_REGISTRATION until broker.session.timeout.ms (9 s) has passed since the old
  process's last heartbeat. The broker retries every 2 s. The wait is the same after a clean shutdown, a kill during
  shutdown and a plain kill. A controller that was itself restarted has no sessions for fenced brokers, so it accepts
  the first attempt.
start: warm
duration: 130s
cluster: { brokers: 4 }
topics:
  t: { assignment: [[2, 1], [3, 1], [4, 1]] }
producers:
  p: { topic: t, partition: 0, rate: 50/s, config: { acks: all } }
timeline:
  - { id: clean, at: 10s, shutdown: broker 2 }
  - { id: clean_again, start: broker 2 }
  - { id: cut_short, at: 40s, shutdown: broker 3 }
  - { id: killed, at: 40.8s, crash: broker 3 }
  - { id: short_again, start: broker 3 }
  - { id: plain, at: 70s, crash: broker 4 }
  - start: broker 4
  - { id: missed, wait: fenced(broker 4) }
  - { id: stop, at: 100s, shutdown: broker 2 }
  - crash: controller
  - start: controller 101
  - { id: first_try, start: broker 2 }
expect:
  - elapsed(clean, leader(t-0) == 1) < 0.2s
  - elapsed(clean_again, not fenced(broker 2)) between 8s and 11.5s
  - errors(broker 2, DUPLICATE_BROKER_REGISTRATION) between 2 and 4 from clean to stop
  - elapsed(cut_short, leader(t-1) == 1) < 0.2s
  - elapsed(short_again, isr(t-1) == [1, 3]) between 7s and 12.5s
  - errors(broker 3, DUPLICATE_BROKER_REGISTRATION) between 2 and 4
  - elapsed(plain, fenced(broker 4)) between 6.9s and 10.3s
  - elapsed(missed, isr(t-2) == [1, 4]) < 4s
  - errors(broker 4, DUPLICATE_BROKER_REGISTRATION) between 2 and 4
  - errors(broker 2, DUPLICATE_BROKER_REGISTRATION) == 0 after stop
  - elapsed(first_try, not fenced(broker 2)) < 6s
  - gap(p) < 1.5s                          # leadership moved first, so the producer barely notices
ask:
  - question: Broker 2 is shut down cleanly and restarted immediately. When does it rejoin the cluster?
    until: clean_again
    answers:
      - after about 10 s, when its old session has expired:
          - elapsed(clean_again, not fenced(broker 2)) between 8s and 11.5s
      - after about 30 s, when replica.lag.time.max.ms expires: elapsed(clean_again, not fenced(broker 2)) > 25s
      - after about 3 s, when its process has started: elapsed(clean_again, not fenced(broker 2)) < 5s
    overlooked: >-
      The controller keeps the old process's session for 9 s after its last heartbeat. It rejects a new registration
      until then.
    next: Does the wait affect clients?
    next.answer: >-
      Hardly. After a clean shutdown, other replicas already lead the broker's partitions, and the producer here pauses
      for less than 1.5 s. The partitions stay under-replicated during the wait, so do not stop another broker yet.
show:
  - time until the broker is back, after a clean shutdown: elapsed(clean_again, not fenced(broker 2))
  - ... after a kill during shutdown: elapsed(short_again, isr(t-1) == [1, 3])
  - ... after a restart of the controller: elapsed(first_try, not fenced(broker 2))
plots: [availability]
labels: { p: producer }
