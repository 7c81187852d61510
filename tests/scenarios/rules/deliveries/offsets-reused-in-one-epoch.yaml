name: new records at reused offsets are no redeliveries, and a group can skip them
kafka: "2.8"
start: warm
duration: 50s
cluster: { brokers: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
consumers:  # their sessions outlast the freeze, so they keep their positions
  continues: { topics: [t], config: { session.timeout.ms: 60000 } }
  rewinds: { topics: [t], config: { session.timeout.ms: 60000 } }
timeline:
  - { at: 0.95s, power_loss: broker 1, for: 20s }
  - { at: 0.95s, freeze: [continues, rewinds], for: 40s }
  - { at: 45s, seek: rewinds/1, to: beginning }
expect:
  - skipped(continues) == sent(p) - delivered(continues)
  - redelivered(continues) == 0
  - skipped(rewinds) == 0
  - delivered(rewinds) - redelivered(rewinds) == sent(p)
