name: what consumers keep when the server of their queue crashes or freezes
duration: 20s
queues: { stream: { kind: redis, saves: always }, quorum: { kind: quorum, delivery.limit: 0 }, frozen: {} }
producers:
  p: { queue: [stream, quorum, frozen], rate: 1000/s, burst: 30, count: 30 }
consumers:
  r: { queue: stream, process: 200ms, prefetch: 10, start: 1s }
  q: { queue: quorum, process: 200ms, prefetch: 10, start: 1s }
  f: { queue: frozen, start: 2s }
timeline:
  - { at: 1.05s, crash: [stream, quorum], for: 100ms }
  - { at: 1.05s, freeze: frozen, for: 5s }
  - { at: 2s, expect: in_hand(r) <= 10 }
  - { at: 5s, expect: delivered(f) == 0 }
expect:
  - processed(r) == 30
  - dead_lettered(quorum) == 0
  - processed(f) == 30
