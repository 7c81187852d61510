name: a member sleeps past max.poll.interval.ms, another one owns all
duration: 90s
settle: 0s
topics: { b: { partitions: 2 } }
producers: { p: { topic: b, rate: 10/s, partition: round_robin } }
consumers:
  B: { topics: [b], members: 2, config: { auto.offset.reset: earliest, max.poll.interval.ms: 30000 } }
timeline:
  - { id: stuck, at: 20s, sleep: B/1, for: 20min }
expect:
  - owners(B) == [B/2, B/2]
  - owner(B, b-0) == B/2
  - unread(B) <= 4
  - position_lag(B) <= 4
  - position(B, b-0) > 445
  - position(B, b-1) > 445
