# yaml-language-server: $schema=../scenario.schema.json
name: with one replica a crash delays acks=1 records until the broker is back, and loses none
about: |
  A process kill leaves the page cache, so the log is complete. The only replica is the only candidate: no leader until it is back, has registered (its stop was
  unclean, it leaves the ELR) and is unfenced; then it is elected as the last known leader. What was in flight is stored in reverse order.
kafka: "4.3"
duration: 32s
cluster:
  controllers: 1
  host: { start: 1.5s..7s, teardown: 20ms..60ms }  # the recording's machine: JVM start; a killed process's connections break 20 to 60 ms later
topics:
  t: { assignment: [[1]] }
producers:
  app: { topic: t, rate: 40/s, value.size: 16B, config: { acks: 1 } }
timeline:
  - { id: kill, at: 5s, crash: broker 1, for: 12s }
  - { wait: fenced(broker 1) }
  - expect:
      - leader(t-0) == none
      - isr(t-0) == []
      - elr(t-0) == [1]         # its log is all there is
      - last_known_leader(t-0) == 1
      - leader_epoch(t-0) == 1  # "no leader" is an epoch of its own
  - id: anew
    wait: elr(t-0) == []        # the new process has registered; the stop was unclean
  - expect:
      - fenced(broker 1)
      - leader(t-0) == none
      - last_known_leader(t-0) == 1
  - { id: up, wait: not fenced(broker 1) }
  - expect:
      - leader(t-0) == 1
      - isr(t-0) == [1]
      - leader_epoch(t-0) == 2
      - last_known_leader(t-0) == none
expect:
  - elapsed(kill, fenced(broker 1)) between 6.9s and 10.2s  # session 9 s - age of the last heartbeat (0 to 2 s) + next check (0 to 1.125 s)
  - elapsed(anew, not fenced(broker 1)) < 2.2s              # its next heartbeats
  - elapsed(up, acked(app) > 205) < 1.2s                    # the next metadata refresh, at most 1 s apart by then
  - unclean_elections(t-0) == 1                             # the last known leader counts as one
  - count(epochs(t-0)) == 2                                 # [[0, 0], [2, X]]: nobody wrote in epoch 1
  - failed(app) == 0
  - lost(app) == 0
  - duplicated(app) <= 1                                    # a request written but not yet answered at the crash
  - reordered(app) <= 4                                     # requests in flight when the connection broke (5 at most), less the youngest
  - leader(t-0) == 1
  - leader_epoch(t-0) == 2
  # not said: leaderRecoveryState stays RECOVERING (no name for it)
