name: batches that are too large go again in parts, and nothing stays open
duration: 20s
topics: { t: { config: { max.message.bytes: 5000 } } }
producers: { p: { topic: t, rate: 1000/s, config: { linger.ms: 100 } } }
expect:
  - errors(p, MESSAGE_TOO_LARGE) > 0
  - acked(p) == 20000
  - sent(p, t-0) == 20000
  - indeterminate(p, t-0) == 0
  - lost_unacked(p) == 0
  - unavailable(t-0) < 1s
  - retries(p) == 0   # the parts are sent for the first time
