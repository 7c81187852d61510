name: enable.auto.commit=false, assign() and subscribe() side by side
topics: { t: { partitions: 2 } }
consumers:
  other: { topics: [t] }
  c: { assign: [t-0], process: manual, config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - { poll: c/1 }
  - { unsubscribe: c/1 }
  - { subscribe: c/1, to: [t], gets: ok }
  - { poll: c/1 }
