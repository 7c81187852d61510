name: the first join has no delay before KIP-134, and no second request before KIP-394
# R5.5, R5.7.
duration: 5s
topics: { t: {} }
consumers:
  g: { topics: [t], start: 0s }
timeline:
  - { id: begin, at: 0s, note: The member starts. }
variants:
  v0-10: { kafka: "0.10" }
  v2-1: { kafka: "2.1" }
  v2-2: { kafka: "2.2" }
expect:
  - v0-10: elapsed(begin, state(g) == Stable) < 1s
  - v2-1: ["elapsed(begin, state(g) == Stable) > 3s", "errors(g, MEMBER_ID_REQUIRED) == 0"]
  - v2-2: errors(g, MEMBER_ID_REQUIRED) == 1
