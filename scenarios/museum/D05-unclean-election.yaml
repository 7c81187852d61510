# What does unclean.leader.election.enable trade, and does it work in every release?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: unclean leader election, availability or durability, offline partition, KAFKA-12670, KRaft ignores setting
name: An unclean election ends an outage and loses records, but KRaft before 3.9 ignores the setting
about: |
  It trades acknowledged records for availability. Here the only in-sync replica crashes for 30 s. With the setting off,
  the partition is offline until that broker returns, and nothing is lost. With it on, the lagging follower becomes the
  leader when the broker's session expires, and the records that it lacks are lost. The KRaft controller of Kafka 3.8
  ignores the setting. Kafka 3.9 fixed that (KAFKA-12670).
kafka: "3.9"
start: warm
duration: 60s
cluster: { config: { replica.lag.time.max.ms: 4000 } }
topics:
  orders: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } }
producers:
  checkout: { topic: orders, rate: 10/s }
timeline:
  - { id: behind, at: 2s, cut: broker 2, from: broker 1, for: 14s }
  - { id: kill, at: 15s, crash: broker 1, for: 30s }
variants:
  disabled: { topics.orders.config.unclean.leader.election.enable: false }
  enabled-in-3-8: { kafka: "3.8" }
  enabled-in-3-9: {}
expect:
  - disabled: [lost(checkout) == 0, unavailable(orders-0) > 30s]
  - enabled-in-3-8: [lost(checkout) == 0, unavailable(orders-0) > 30s]
  - enabled-in-3-9: [lost(checkout) between 125 and 135, unavailable(orders-0) < 12s]
plots: [latency, lost]
ask:
  - question: >-
      Unclean leader election is enabled in Kafka 3.9. The follower has been cut off for 13 s when the leader crashes for
      30 s. What happens?
    until: kill
    variant: enabled-in-3-9
    answers:
      - the follower takes over, and acknowledged records are lost: lost(checkout) > 0
      - the partition waits for the old leader, and nothing is lost: lost(checkout) == 0
    overlooked: The new leader's log is the truth. The old leader truncates its own log when it returns.
    next: For which data is that the right choice?
    next.answer: >-
      An unclean election suits data for which availability matters more than completeness, such as metrics, logs or
      click events. It also suits data that you can reload from its source. Keep it disabled for orders, payments and
      similar records.
