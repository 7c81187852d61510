name: what lay in the log at the start is there, or was removed
duration: 12min
settle: 0s
topics:
  kept: { preload: { records: 50, spacing: 10ms } }
  old: { config: { retention.ms: 60000, segment.bytes: 1048576 }, preload: { records: 1000, spacing: 1s, value.size: 10KB, batch: 10 } }
producers: { q: { topic: kept } }
timeline: [{ at: 5s, send: q, records: 3 }]
expect:
  - in_log(kept) == 53
  - in_log(kept-0) == 53
  - removed(kept) == 0
  - sent(kept) == 3
  - in_log(q) == 3
  - removed(old) == 1000
  - in_log(old) == 0
  - in_log() == 53
  - removed() == 1000
  - lost() == 0
