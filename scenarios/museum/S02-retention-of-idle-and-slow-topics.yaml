# Two topics have the same retention.ms. Why is the idle one empty, while the slow one keeps every record?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: retention.ms, idle topic, low traffic topic, active segment deleted, segment.ms, messages not deleted
name: Retention empties an idle topic, but one record now and then keeps the whole active segment
about: |
  Retention deletes a segment when its newest record is older than retention.ms (one minute here). This includes the
  active segment: the broker rolls it and deletes it, so the idle topic is empty after the next check. The slow topic
  gets a record every 30 s. Its active segment always has a recent record, so its first records stay until the segment
  rolls, which takes up to segment.ms (7 days).
start: warm
duration: 7min
settle: 0s
cluster: { brokers: 1 }
topics:
  idle: { assignment: [[1]], config: { retention.ms: 60000 } }
  slow: { assignment: [[1]], config: { retention.ms: 60000 } }
producers:
  batch-job: { topic: idle, rate: 10/s, count: 14 }
  sensor: { topic: slow, rate: 2/min }
expect:
  - log_end(idle-0) == 14
  - log_start(idle-0) == 14
  - log_end(slow-0) == 14
  - log_start(slow-0) == 0
show:
  - records written to the idle topic: log_end(idle-0)
  - records deleted from the idle topic: log_start(idle-0)
  - records written to the slow topic: log_end(slow-0)
  - records deleted from the slow topic: log_start(slow-0)
plots:
  - Records in the log (retention of 1 min is checked every 5 min), idle topic: log_end(idle-0) - log_start(idle-0)
  - Records in the log (retention of 1 min is checked every 5 min), slow topic: log_end(slow-0) - log_start(slow-0)
ask:
  - question: >-
      A topic with retention.ms=60000 got 14 records at the start and none since. All are in the active segment. How
      many are left after seven minutes?
    answers:
      - all, because the active segment is never deleted: log_start(idle-0) == 0
      - none: log_start(idle-0) == 14
    overlooked: The broker rolls an active segment whose newest record has expired, and then deletes it.
    next: Why does the slow topic keep its first record?
    next.answer: >-
      Retention deletes only whole segments, based on their newest record. The slow topic's active segment gets a record
      every 30 s, so it never expires. The first record stays at least until that segment rolls, after up to segment.ms
      (7 days).
