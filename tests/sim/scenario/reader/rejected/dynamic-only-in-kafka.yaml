# error in line 5: although Kafka can
name: t
duration: 5s
topics: { t: {} }
timeline: [{ at: 1s, alter_config: all brokers, set: { group.share.assignment.interval.ms: 0 } }]
