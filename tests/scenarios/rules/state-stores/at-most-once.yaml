name: offsets that are committed before processing leave the counts too low after a crash
duration: 40s
topics: { in: { preload: { records: 200, key: sequence(10) } }, out: {} }
pipelines:
  pipe:
    from: [in]
    to: out
    delivery: at_most_once
    process: 50ms
    state.store: {}
    config: { max.poll.records: 50, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
timeline:
  - wait: processed(pipe-group) >= 80
  - { crash: pipe, for: 2s }
expect:
  - undercounted(pipe) between 20 and 25
  - overcounted(pipe) == 0
