# Which alert fires when a broker dies, and how soon?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: monitoring, alerting, Prometheus, Grafana, JMX metrics, which metrics to monitor, Strimzi
# keywords: UnderReplicatedPartitions, OfflinePartitionsCount, under-replicated partitions, URP
name: UnderReplicatedPartitions fires 35 s after a broker crashes, when the write outage is already over
about: |
  Only a leader reports under-replicated partitions, and a dead leader reports nothing. The metric rises when the
  controller has fenced the broker and elected a new leader, about 9 s after the crash. That election also ends the
  write outage. Prometheus sees the metric at its next scrape, and the rule needs it to stay for 10 s.
  OfflinePartitions never fires, because the controller always lists a leader.
start: warm
duration: 70s
topics:
  orders: { config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 20/s }
monitoring: { every: 15s, phase: 0s, collection: strimzi }
timeline:
  - { id: kill, at: 10s, crash: leader of orders-0, for: 40s }
expect:
  - elapsed(kill, firing(UnderReplicatedPartitions)) == 35s
  - alerts_fired() == 1
  - gap(checkout) between 7s and 12s
  - lost() == 0
show:
  - time from the crash until the alert fires: elapsed(kill, firing(UnderReplicatedPartitions))
  - write outage after the crash: gap(checkout)
ask:
  - question: The leader of a partition with three replicas crashes. Prometheus has Strimzi's alert rules. What happens?
    until: kill
    answers:
      - OfflinePartitions fires: firing(OfflinePartitions) ever
      - UnderReplicatedPartitions fires during the write outage: elapsed(kill, firing(UnderReplicatedPartitions)) < 12s
      - UnderReplicatedPartitions fires after writes have resumed: elapsed(kill, firing(UnderReplicatedPartitions)) > 12s
      - no alert fires: alerts_fired() == 0
    overlooked: The partition becomes under-replicated only with the election of a new leader, which ends the outage.
    next: Which metric shows the crash at the very next scrape?
    next.answer: >-
      Prometheus's own metric up is 0 for the crashed broker at the next scrape, because that scrape fails. Strimzi's
      rule ScrapeProblem uses it but waits 3 minutes. UnderReplicatedPartitions rises only after the controller has
      fenced the broker.
plots: [availability]
