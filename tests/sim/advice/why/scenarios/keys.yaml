name: keys move when partitions are added
duration: 50s
topics:
  accounts: { partitions: 2 }
producers:
  bank: { topic: accounts, rate: 100/s, key: uniform(20), stop: 40s, config: { metadata.max.age.ms: 5000 } }
consumers:
  balance: { topics: [accounts], members: 2, process: 18ms, config: { auto.offset.reset: earliest, metadata.max.age.ms: 5000 } }
timeline:
  - { id: grow, at: 20s, add_partitions: accounts, to: 6 }
expect:
  - out_of_order(balance, key) == 0
