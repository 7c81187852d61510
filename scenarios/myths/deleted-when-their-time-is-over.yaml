# With retention.ms set to one minute, is a record deleted after one minute?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: retention.ms, messages not deleted, retention not working, segment.ms, active segment, segment roll
# keywords: time-based retention, TTL, message expiry, log.retention.check.interval.ms, segment.bytes, GDPR
name: Retention deletes only whole segments, so records can stay much longer than retention.ms
about: |
  No. The broker deletes a segment only when its newest record is older than retention.ms. While records keep arriving,
  the active segment always has a recent record. It rolls only at segment.ms (7 days) or segment.bytes (1 GiB), so this
  topic still has every record after 20 minutes. With segment.ms=30000, a segment expires one minute after its last
  record. Deletion can take up to five more minutes, because the broker checks only every
  log.retention.check.interval.ms.
start: warm
duration: 20min
settle: 0s
topics:
  visits: { assignment: [[1, 2, 3]], config: { retention.ms: 60000 } }
producers:
  web: { topic: visits, rate: 10/s, phase: 0s }
variants:
  retention-alone: {}
  short-segments: { topics.visits.config.segment.ms: 30000 }
show:
  - records written in 20 min: log_end(visits-0)
  - log start offset: log_start(visits-0)
  - records still stored, with retention.ms of 1 min: log_end(visits-0) - log_start(visits-0)
plots:
  - Records stored with a retention of 1 min: log_end(visits-0) - log_start(visits-0)
expect:
  - retention-alone: log_start(visits-0) == 0
  - short-segments: log_start(visits-0) between 8000 and 11400
  - log_end(visits-0) == 12000
ask:
  - question: >-
      A topic receives ten records per second and has retention.ms=60000. How many of the 12,000 records are left after
      20 minutes?
    variant: retention-alone
    answers:
      - about 600: log_start(visits-0) > 11000
      - a few thousand: log_start(visits-0) between 8000 and 11000
      - all 12,000: log_start(visits-0) == 0
    overlooked: >-
      Retention deletes only whole segments. With steady traffic, the active segment rolls only after 7 days or 1 GiB.
    next: Which setting makes the broker delete the records sooner?
    next.answer: >-
      A lower segment.ms or segment.bytes makes the broker roll segments sooner, so that they can expire. With
      segment.ms=30000, a segment expires one minute after its last record. The broker deletes it at the next check, up
      to five minutes later.
