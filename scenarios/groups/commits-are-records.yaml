# What is in the topic __consumer_offsets, and what does an offset commit write to it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: __consumer_offsets, offsets topic, internal topic, where are offsets stored, offset commit record
# keywords: __consumer_offsets grows, offsets.topic.segment.bytes
name: An offset commit appends one record per partition to __consumer_offsets
about: |
  __consumer_offsets is a replicated, compacted topic. For each partition in a commit, the group coordinator appends one
  record to it. The key is the group, topic and partition, and the value contains the offset. Here three commits for two
  partitions append six records, although the offsets are the same each time. The coordinator's broker then crashes.
  The new coordinator loads these records, so the restarted consumer resumes at the committed offsets. A group
  that uses subscribe() also stores its membership in this topic. Here the consumer uses assign() instead.
start: warm
topics:
  orders: { assignment: [[1, 2], [2, 1]] }
  __consumer_offsets: { assignment: [[3, 1, 2]] }
producers: { shop: { topic: orders } }
consumers:
  billing: { assign: [orders-0, orders-1], commit: none }
timeline:
  - { send: shop, partition: 0, records: 10, gets: ok }
  - { send: shop, partition: 1, records: 10, gets: ok }
  - wait: processed(billing) == 20
  - { id: first, commit: billing/1, gets: ok }
  - { id: second, commit: billing/1, gets: ok }
  - { commit: billing/1, gets: ok }
  - { id: stop, shutdown: billing/1 }
  - { id: kill, crash: broker 3 }
  - wait: leader(__consumer_offsets-0) == 1
  - { send: shop, partition: 0, records: 5, gets: ok }
  - { id: back, start: billing/1 }
  - wait: position(billing/1, orders-0) == 15
expect:
  - log_end(__consumer_offsets-0) == 0 at first
  - log_end(__consumer_offsets-0) == 2 at second
  - log_end(__consumer_offsets-0) == 6
  - log_end(__consumer_offsets-0 on broker 2) == 6
  - committed(billing, orders-0) == 10
  - delivered(billing) == 5 after back
  - redelivered(billing) == 0
show:
  - records in __consumer_offsets before the first commit: log_end(__consumer_offsets-0) at first
  - ... after one commit of 2 partitions: log_end(__consumer_offsets-0) at second
  - ... after three commits of 2 partitions: log_end(__consumer_offsets-0) at stop
ask:
  - question: >-
      A consumer with assign() reads 20 records from two partitions. It then calls commitSync() three times. How many
      records does __consumer_offsets receive?
    until: first
    answers:
      - none, because the coordinator keeps offsets only in memory: log_end(__consumer_offsets-0) == 0
      - 2, because unchanged offsets are not written again: log_end(__consumer_offsets-0) == 2
      - 6, one per partition and commit: log_end(__consumer_offsets-0) == 6
      - 20, one per consumed record: log_end(__consumer_offsets-0) == 20
    overlooked: A commit appends a record for each of its partitions. Compaction removes the older records later.
    next: What happens to commits while the group's partition of __consumer_offsets has no leader?
    next.answer: >-
      No commit succeeds, because the group has no coordinator. commitSync() retries until there is a new coordinator or
      default.api.timeout.ms (60 s) expires, and commitAsync() can fail with a retriable error. The consumer can still
      fetch records from other leaders.
plots: [values]
