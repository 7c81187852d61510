name: an unclean election loses records that a consumer has received
duration: 40s
topics: { t: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } } }
producers: { p: { topic: t } }
consumers: { g: { assign: [t-0], commit: none, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 1s, send: p, records: 3 }
  - { at: 2s, shutdown: broker 2 }
  - { at: 8s, send: p, records: 5 }
  - { at: 10s, shutdown: broker 1 }
  - { at: 15s, start: broker 2 }
  - { at: 25s, elect: t-0, type: unclean }
expect:
  - anomalies(inconsistent-offsets) == 5
  - anomalies(inconsistent-offsets) == 0 before 15s
  - anomalies(lost-write) == 5 from 8s to 9s
