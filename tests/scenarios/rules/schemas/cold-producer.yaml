name: the first send() of a producer while the registry is unavailable
duration: 270s
topics: { t: { schemas: {} } }
producers: { p: { topic: t, rate: 1/s, count: 1, start: 10s } }
variants:
  crashed: { timeline: [{ at: 5s, crash: registry }] }
  stopped: { timeline: [{ at: 5s, shutdown: registry }] }
  frozen: { timeline: [{ at: 5s, freeze: registry }] }
  isolated: { timeline: [{ at: 5s, isolate: registry }] }
  short-freeze: { timeline: [{ at: 5s, freeze: registry, for: 25s }] }
expect:
  - crashed: ["exceptions(p, SerializationException) == 1", "blocked(p, max) between 1ms and 7s"]
  - stopped: exceptions(p, SerializationException) == 1
  - frozen: ["exceptions(p, TimeoutException) == 1", "blocked(p, max) between 239s and 248s"]
  - isolated: exceptions(p, TimeoutException) == 1
  - short-freeze: ["acked(p) == 1", "blocked(p, max) between 19s and 21s", "latency(p, max) between 20s and 21s"]
  - short-freeze: ["gap(p) between 20s and 21s", "partition_gap(p) between 20s and 21s"]
