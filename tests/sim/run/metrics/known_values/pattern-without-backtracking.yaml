name: Nested repetitions and lookaheads select the right topics
duration: 10s
topics:
  aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: { preload: { records: 1 } }
  aaab: { preload: { records: 10 } }
  aab: { preload: { records: 100 } }
consumers: { g: { pattern: "(?!aab$)((a*)*)*b", config: { auto.offset.reset: earliest } } }
expect:
  - processed(g) == 10
