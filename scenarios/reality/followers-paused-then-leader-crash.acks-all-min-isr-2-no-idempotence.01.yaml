# yaml-language-server: $schema=../scenario.schema.json
name: without idempotence the five requests in flight at the crash are stored in reverse order
about: |
  acks=all, min ISR 2, idempotence off; followers frozen for 2 s, then the leader dies. At the broken connection each request in flight goes back to the head of
  the queue, oldest first, so the oldest ends up last. The one that was parked is stored twice if its fetch reply waited in the new leader's socket.
kafka: "4.3"
duration: 33s
cluster:
  controllers: 1
  config: { auto.leader.rebalance.enable: false }  # the recorded cluster was younger than the 300 s of that task
  host: { start: 1.5s..7s, teardown: 20ms..60ms }  # the recording's machine: JVM start; a killed process's connections break 20 to 60 ms later
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  app: { topic: t, rate: 100/s, value.size: 16B, config: { acks: all, enable.idempotence: false } }
timeline:
  - { id: pause, at: 5s, freeze: followers of t-0 }
  - at: 6.9s
    expect: log_end(t-0) - high_watermark(t-0) == 1  # one request of the five in flight: one record
  - { id: kill, at: 7s, crash: leader of t-0, for: 14s }
  - { undo: pause }                                  # at once after the crash
  - { id: out, wait: fenced(broker 1) }
  - expect:
      - leader(t-0) == 2
      - leader_epoch(t-0) == 1
      - isr(t-0) == [2, 3]
      - elr(t-0) == []
      - log_end(t-0 on broker 2) between 499 and 502
  - wait: isr(t-0) == [1, 2, 3]
    within: 25s
expect:
  - elapsed(kill, fenced(broker 1)) between 6.9s and 10.2s  # session 9 s - age of the last heartbeat (0 to 2 s) + next check (0 to 1.125 s)
  - elapsed(out, acked(app) > 501) < 2.4s                   # metadata refresh (up to 1 s); and the other follower's first fetch, at once or after a back-off of 1 s, seldom two
  - acked(app) <= 1 during pause                            # the request that was on its way when they froze
  - lost(app) == 0
  - failed(app) == 0
  - errors(app, NETWORK_EXCEPTION) == 5                     # the five requests in flight, all of them come back
  - reordered(app) == 4                                     # all but the youngest of the five
  - duplicated(app) <= 1                                    # the parked request, if it had reached the new leader
  - leader(t-0) == 2
  - leader_epoch(t-0) == 1
  - identical(t-0)
