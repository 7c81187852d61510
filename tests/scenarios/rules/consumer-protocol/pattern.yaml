name: the coordinator resolves a pattern, and assigns a new topic without waiting for the client's metadata
# SubscriptionPattern: a member gets no partitions until the coordinator has matched its pattern.
topics:
  logs-a: { partitions: 2 }
  other: { partitions: 2 }
consumers:
  g: { pattern: "logs-.*", start: 0s, config: { group.protocol: consumer } }
timeline:
  - { at: 6s, expect: "assignment(g/1) == [logs-a-0, logs-a-1]" }
  - { at: 20s, create_topic: logs-b, partitions: 1 }
  - { at: 35s, expect: "assignment(g/1) == [logs-a-0, logs-a-1, logs-b-0]" }
expect:
  - time(member_epoch(g/1) == 1) < 1s
  - callbacks(g/1, revoked) == 0
