name: Each client library creates a missing topic only if its setting allows it
duration: 20s
cluster: { config: { auto.create.topics.enable: true, num.partitions: 2 } }
topics: { declared: {} }
producers:
  java: { topic: alpha, rate: 5/s }
  native: { topic: bravo, rate: 5/s, client: librdkafka }
consumers:
  creates: { topics: [charlie] }
  forbids: { topics: [delta], config: { allow.auto.create.topics: false } }
  native-default: { topics: [echo], client: librdkafka }
  native-allows: { topics: [foxtrot], client: librdkafka, config: { allow.auto.create.topics: true } }
expect:
  - in_log(java) == sent(java)
  - in_log(native) == sent(native)
  - leader(alpha-1) != none
  - leader(charlie-1) != none
  - leader(delta-0) == none
  - leader(echo-0) == none
  - leader(foxtrot-0) != none
