# Is a message deleted once it has been read? What does a service that starts later receive?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: message deleted after reading, replay, multiple consumer groups, auto.offset.reset, earliest vs latest
# keywords: new consumer group, read from beginning, publish-subscribe, fan-out, retention
name: "Reading deletes nothing: every consumer group can read and replay the whole log"
about: |
  No. Kafka keeps records until their retention ends (retention.ms, seven days by default), whether or not they were
  read. Each consumer group has its own offsets, so groups email and audit each receive all 100 orders. Group analytics
  starts after that and also receives all 100, because it sets auto.offset.reset=earliest. Group dashboard uses latest,
  so it receives only new records, and here there are none. Group audit then seeks to the beginning and reads all orders
  again.
start: warm
duration: 60s
topics: { orders: { partitions: 1 } }
producers: { shop: { topic: orders } }
consumers:
  email: { topics: [orders] }
  audit: { topics: [orders] }
  analytics: { topics: [orders], start: manual, config: { auto.offset.reset: earliest } }
  dashboard: { topics: [orders], start: manual, config: { auto.offset.reset: latest } }
timeline:
  - { send: shop, records: 100 }
  - { id: later, at: 20s, start: [analytics, dashboard] }
  - { id: replay, at: 40s, seek: audit/1, to: beginning }
expect:
  - delivered(email) == 100 at later
  - delivered(audit) == 100 at later
  - delivered(analytics) == 100
  - delivered(dashboard) == 0
  - delivered(audit) == 200
  - log_start(orders-0) == 0
  - log_end(orders-0) == 100
show:
  - records delivered to email (running from the start): delivered(email)
  - records delivered to analytics (starts late, earliest): delivered(analytics)
  - records delivered to dashboard (starts late, latest): delivered(dashboard)
  - records delivered to audit (replays the log once): delivered(audit)
  - records still in the log: log_end(orders-0) - log_start(orders-0)
plots: [processed]
labels: { analytics: new group from earliest, dashboard: new group from latest }
ask:
  - question: >-
      Two services have read all 100 orders. A third starts in a new consumer group with auto.offset.reset=earliest.
      What does it receive?
    until: later
    answers:
      - none of the 100 orders: delivered(analytics) == 0
      - all of the 100 orders: delivered(analytics) == 100
      - only the most recent orders: delivered(analytics) between 1 and 99
    overlooked: Reading deletes nothing. Each consumer group has its own offsets.
    next: What does it receive with the default, auto.offset.reset=latest?
    next.answer: >-
      The service receives none of the 100 orders. A group without committed offsets then starts at the end of the log
      and receives only records that are written later.
