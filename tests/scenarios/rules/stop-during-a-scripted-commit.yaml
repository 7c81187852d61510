# A consumer is stopped while a commit from the timeline waits for a coordinator that is down.
name: stop during a scripted commit
seed: 30543
duration: 9s
cluster:
  config: {group.initial.rebalance.delay.ms: 0}
topics: {orders: {}}
consumers:
  billing: {topics: [orders], stop: 3s}
timeline:
  - {commit: billing/1, every: 2s}
  - {at: 535ms, crash: broker 1}
expect:
  - lost == 0
