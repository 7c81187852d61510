name: whoever begins late gets his minute, and a number of records its time
topics: { t: {} }
producers:
  late: { topic: t, rate: 10/s, start: 90s }
  many: { topic: t, rate: 10/s, count: 1000 }
expect:
  - sent(late) == 600
  - sent(many) == 1000
