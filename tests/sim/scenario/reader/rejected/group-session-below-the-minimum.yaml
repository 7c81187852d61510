# error in line 5: group.consumer.min.session.timeout.ms
name: a group setting outside the broker's bounds
topics: { t: {} }
consumers:
  g: { topics: [t], config: { group.protocol: consumer, consumer.session.timeout.ms: 10000 } }
