# Can producers have an outage while no alert fires?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: monitoring, alerting, Prometheus, scrape interval, blind spot, dashboards are green, client metrics
name: A broker that restarts quickly stops writes for about 10 s, and no standard alert fires
about: |
  Yes. The leader crashes and starts again after 8 s. Writes stop until the controller fences it. During that time the
  controller still lists it as leader, so no partition is offline or under-replicated. Afterwards the partition is
  under-replicated for a few seconds, and the rule needs 10 s. Only a rule on the producer's own metrics fires.
  Monitor the clients as well as the brokers.
start: warm
duration: 50s
topics:
  orders: { config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 20/s }
monitoring: { every: 5s, collection: strimzi }
timeline:
  - { id: kill, at: 10s, crash: leader of orders-0, for: 8s }
variants:
  brokers-only: {}
  with-client-rule:
    monitoring.alerts: { ProducerBacklog: { when: sent(checkout) - acked(checkout) > 30 } }
expect:
  - gap(checkout) between 7s and 12s
  - offline() == 0 always
  - brokers-only: alerts_fired() == 0
  - with-client-rule: [alerts_fired() == 1, "elapsed(kill, firing(ProducerBacklog)) < 7s"]
show:
  - longest write outage: gap(checkout)
  - alerts fired: alerts_fired()
ask:
  - question: A leader crashes and is restarted after 8 s. Writes stop for about 10 s. Which of Strimzi's alerts fires?
    until: kill
    variant: brokers-only
    answers:
      - OfflinePartitions: firing(OfflinePartitions) ever
      - UnderReplicatedPartitions: firing(UnderReplicatedPartitions) ever
      - ScrapeProblem: firing(ScrapeProblem) ever
      - none: alerts_fired() == 0
    overlooked: Each rule needs its condition for at least 10 s, and the metrics show what the brokers believe.
    next: Which metrics of the Java producer would show this outage?
    next.answer: >-
      record-send-rate and buffer-available-bytes fall during the outage. record-queue-time-max rises to about 10 s when
      the waiting records are sent. record-error-rate stays at 0, because no record fails.
plots: [availability]
