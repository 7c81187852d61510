name: a seek over markers and aborted records skips only the committed records, also if the topic is deleted later
start: warm
duration: 10s
topics: { t: {} }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0 } }
consumers:
  g: { assign: [t-0], process: manual, config: { isolation.level: read_committed } }
timeline:
  - { poll: g/1 }
  - { at: 2s, begin: p }
  - { send: p, records: 3 }
  - { abort: p }
  - { begin: p }
  - { send: p, records: 5 }
  - { commit: p }
  - { at: 4s, seek: g/1, to: 10 }
  - { at: 5s, delete_topic: t }
expect:
  - skipped(g) == 5
