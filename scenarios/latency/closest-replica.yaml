# My consumers run in a different zone than the leaders. What does fetching from a follower save and cost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: fetch from follower, client.rack, cross-AZ traffic cost, KIP-392, replica.selector.class
# keywords: RackAwareReplicaSelector, closest replica, read from replica, network cost, replica.fetch.wait.max.ms
name: Fetching from a follower saves cross-rack traffic but adds up to 500 ms of latency
about: |
  With client.rack and replica.selector.class=RackAwareReplicaSelector, the leader redirects a consumer to an in-sync
  replica in the consumer's rack. Of the consumer's fetch responses, only that first one crosses racks. The cost is
  latency, because a follower learns the new high watermark only from its next fetch response. That response comes with
  the next record, or after replica.fetch.wait.max.ms (500 ms) at the latest. The added delay does not depend on
  distance: it is about 20 ms at 50 records/s and 500 ms at 1 record/s.
start: warm
duration: 60s
cluster: { racks: [a, b, c], network: { jitter: 0ms, between.racks: +0.5ms } }
topics:
  busy: { assignment: [[1, 2, 3]] }
  quiet: { assignment: [[2, 1, 3]] }
producers:
  often: { topic: busy, rate: 50/s, value.size: 10KB, rack: a, config: { linger.ms: 0 } }
  seldom: { topic: quiet, rate: 1/s, value.size: 10KB, rack: a, config: { linger.ms: 0 } }
consumers:
  reader: { topics: [busy], rack: c, config: { client.rack: c } }
  watcher: { topics: [quiet], rack: c, config: { client.rack: c } }
variants:
  far: {}
  near: { cluster.config: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector } }
expect:
  - far: reads_from(reader/1, busy-0) == 1
  - near: reads_from(reader/1, busy-0) == 3
  - far: end_to_end(reader, p50) < 5ms
  - far: bytes_between_racks(reader) > 25MB
  - near: bytes_between_racks(reader) < 100KB
  - near: end_to_end(reader, p50) between 20ms and 23ms     # the time between two records
  - near: end_to_end(watcher, p50) between 500ms and 506ms  # replica.fetch.wait.max.ms expires first
  - unread(reader) == 0
  - far: end_to_end(reader, p50) between 2.5ms and 4ms
labels:
  often: producer of 50 records/s
  seldom: producer of 1 record/s
  reader: consumer of 50 records/s
  watcher: consumer of 1 record/s
ask:
  - question: >-
      A topic receives 50 records/s. Its consumers switch from the leader in another rack to a follower in their own
      rack. What happens to their end-to-end latency of about 3 ms?
    variant: near
    answers:
      - it rises to about 20 ms: end_to_end(reader, p50) between 20ms and 23ms
      - it rises to about 500 ms: end_to_end(reader, p50) > 400ms
      - it stays at 3 ms or falls: end_to_end(reader, p50) < 5ms
    overlooked: >-
      A follower learns the new high watermark from its next fetch response, which arrives with the next record.
    next: What does fetching from a follower save?
    next.answer: >-
      Fetching from a follower saves the consumer's cross-rack traffic, which cloud providers often charge for between
      availability zones. It also moves read load away from the leader. Produce requests and replication still cross
      racks.
show:
  - bytes that the consumer fetches across racks: bytes_between_racks(reader)
  - median end-to-end latency, busy topic: end_to_end(reader, p50)
  - median end-to-end latency, quiet topic: end_to_end(watcher, p50)
plots:
  - end-to-end
  - "Cross-rack traffic of the consumer of 50 records/s: bytes_between_racks(reader)"
