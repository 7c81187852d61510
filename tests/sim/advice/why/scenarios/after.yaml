name: the work first, then the offsets
duration: 40s
topics:
  mails: { partitions: 2 }
producers:
  shop: { topic: mails, rate: 50/s, stop: 30s }
consumers:
  mailer:
    topics: [mails]
    commit: sync
    process: 15ms
    config: { max.poll.records: 100, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
timeline:
  - { id: oom, at: 16s, crash: mailer/1, for: 3s }
expect:
  - processed_again(mailer) <= 1
