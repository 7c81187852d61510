# Against `serve`, librdkafka failed 141 of these 500 records, and wrote to the new leader after 10.2 s.
name: an idempotent producer asks for the new leader although records expire at each scan
start: warm
duration: 40s
topics: { t: {} }
producers:
  p: { topic: t, client: librdkafka, rate: 20/s, count: 500, config: { enable.idempotence: true, message.timeout.ms: 3000 } }
timeline:
  - { at: 5s, crash: leader of t-0 }
expect:
  - failed(p) between 70 and 180  # the records of the failover, except those of its last 3 s
  - gap(p) < 12s
