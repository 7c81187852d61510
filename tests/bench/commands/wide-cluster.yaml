name: 12 brokers, 600 partitions and 60 clients, with a rolling restart of four brokers
start: warm
duration: 60s
cluster: { brokers: 12 }
topics: { clicks: { partitions: 400 }, views: { partitions: 200 } }
producers:
  web: { topic: clicks, instances: 20, rate: poisson(20/s), key: uniform(100000) }
  app: { topic: views, instances: 10, rate: poisson(20/s), key: uniform(100000) }
consumers:
  search: { topics: [clicks], members: 20, process: 1ms }
  reports: { topics: [views], members: 10, process: 1ms }
timeline:
  - { at: 5s, restart: [broker 1, broker 2, broker 3, broker 4], one_by_one: true, next.when: under_replicated() == 0 }
