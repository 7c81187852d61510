# The high watermark of broker 2 lies inside a batch. Broker 2 truncates its log, and must catch up again.
name: truncation inside a batch
seed: 878435965751
kafka: "0.10"
cluster: { brokers: 4, zookeeper: 1, config: { zookeeper.session.timeout.ms: 6000, replica.lag.time.max.ms: 10000 } }
topics:
  t: { assignment: [[2, 3, 4]], config: { unclean.leader.election.enable: false } }
producers:
  durable: { topic: t, rate: 5/s, config: { acks: all, retries: 1000 } }
  fast: { topic: t, rate: 5/s, config: { acks: 1, retries: 1000 } }
timeline:
  - { at: 1000ms, hold: LeaderAndIsr request, to: broker 2, for: 1504ms }
  - { at: 1061ms, reassign: t-0, to: [4, 3, 2] }
  - { at: 1161ms, elect: t-0 }
  - { at: 1263ms, hold: Fetch request, for: 1198ms }
  - { at: 1523ms, reassign: t-0, to: [2, 3, 4] }
  - { at: 1623ms, elect: t-0 }
  - { at: 2014ms, reassign: t-0, to: [3, 4, 2] }
  - { at: 2114ms, elect: t-0 }
  - { at: 2757ms, hold: Fetch request, for: 1599ms }
  - { at: 3095ms, reassign: t-0, to: [4, 2, 3] }
  - { at: 3195ms, elect: t-0 }
  - { at: 3391ms, hold: Fetch request, from: broker 3, for: 2944ms }
  - { at: 3754ms, reassign: t-0, to: [2, 3, 4] }
  - { at: 3854ms, elect: t-0 }
  - { at: 4058ms, hold: LeaderAndIsr request, to: broker 3, for: 3244ms }
  - { at: 5271ms, reassign: t-0, to: [3, 2, 4] }
  - { at: 5371ms, elect: t-0 }
  - { at: 5816ms, reassign: t-0, to: [2, 4, 3] }
  - { at: 5916ms, elect: t-0 }
  - { at: 7066ms, hold: Fetch request, for: 3395ms }
  - { at: 7978ms, reassign: t-0, to: [4, 3, 2] }
  - { at: 8078ms, elect: t-0 }
