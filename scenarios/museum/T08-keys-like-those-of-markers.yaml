# Can log compaction remove a transaction marker if a record has the same key as the marker?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KAFKA-14055, transaction marker compacted, compaction and transactions, control record key, log cleaner bug
# keywords: key collision with marker, abort marker removed
name: Compaction keeps transaction markers even if a record has the same key
about: |
  Not since Kafka 3.3.0. A transaction marker has a key too. Before 3.3.0, the log cleaner compared it with the keys of
  ordinary records. A record with the same key could remove the marker while the transaction's records were still in the
  log (KAFKA-14055). Those records then became part of the producer's next transaction, or of one that never ended. The
  cleaner now handles markers separately. Here it has compacted the log, and all markers are still there.
start: warm
cluster: { config: { log.cleaner.backoff.ms: 500 } }
topics:
  t: { assignment: [[1, 2, 3]], config: { cleanup.policy: compact, internal.segment.bytes: 200, min.cleanable.dirty.ratio: 0.01 } }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0 } }
consumers:
  careful: { assign: [t-0], config: { isolation.level: read_committed } }
timeline:
  - { send: p, batches: [[[k1, kept]]], transaction: commit, gets: ok }
  - { send: p, batches: [[[k2, dropped]]], transaction: abort }
  - { send: p, batches: [[["\x00\x00\x00\x01", like-a-commit], ["\x00\x00\x00\x00", like-an-abort]]], transaction: commit, gets: ok }
  - { send: p, batches: [[[k3, last]]], transaction: commit, gets: ok }
  - wait: first_dirty(t-0) >= 7
  - wait: delivered(careful) == 4
expect:
  - read(careful) == [kept, like-a-commit, like-an-abort, last]
  - log_end(t-0) == 9
  - last_stable_offset(t-0) == 9
  - open_transactions(t-0) == 0
  - aborted_reads(careful) == 0
  - offsets(t-0) == [0, 1, 3, 4, 5, 6, 7, 8]      # markers at 1, 3, 6 and 8; only the aborted record is removed
labels: { p: transactional producer, careful: read_committed consumer }
ask:
  - question: >-
      A compacted topic has four committed records and one aborted record. Two of the committed records have the same
      keys as transaction markers. What do read_committed consumers receive?
    answers:
      - all four committed records: count(read(careful)) == 4
      - only the first committed record: read(careful) == [kept]
      - the first three committed records: read(careful) == [kept, like-a-commit, like-an-abort]
    overlooked: Markers are stored in control batches, and the log cleaner does not compare their keys with record keys.
    next: What went wrong before Kafka 3.3.0?
    next.answer: >-
      The log cleaner compared the keys of markers with the keys of ordinary records, so a matching record could remove
      a marker (KAFKA-14055). The records of that transaction then became part of the producer's next transaction, or of
      one that never ended.
show:
  - records read (like-* have the keys of markers): read(careful)
  - transaction markers kept (4 were written): count(offsets(t-0)) - count(values(t-0))
plots: [values]
