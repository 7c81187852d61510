name: a scenario without a duration stops waiting for a condition after an hour
cluster: { brokers: 1 }
topics: { t: {} }
timeline:
  - { when: fenced(broker 1), crash: broker 1 }
expect:
  - alive(broker 1) at 59min
