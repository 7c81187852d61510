name: who is told to stop works through what it has in hand, and commits that
duration: 2min
topics: { t: { preload: { records: 600 } } }
consumers:
  stopped: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest } }
  restarted: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest } }
  left: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest } }
  frozen: { topics: [t], process: 100ms, config: { auto.offset.reset: earliest } }
  by_hand: { topics: [t], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 20s, restart: restarted }
  - { at: 20s, leave: left/1 }
  - { at: 20s, freeze: frozen/1, for: 5s }
  - { at: 21s, shutdown: frozen }
  - { at: 21s, poll: by_hand/1, timeout: 6s }
  - { at: 30s, shutdown: by_hand }
  - { at: 20s, shutdown: stopped }
  - { id: gone, start: stopped }
expect:
  - processed(stopped) == 600
  - redelivered(stopped) == 0
  - processed(restarted) == 600
  - redelivered(restarted) == 0
  - processed(left) == committed(left, t-0)
  - processed(frozen) == committed(frozen, t-0)
  - processed(left) == 500
  - processed(by_hand) == 0             # an application without a loop closes at once
  - committed(by_hand, t-0) == 500
  - time(processed(stopped) == 500) < 60s
