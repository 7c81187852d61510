name: a warm cluster loses power at once
start: warm
duration: 30s
topics: { t: {}, u: {} }
producers: { shop: { topic: u, rate: 10/s } }
consumers: { billing: { topics: [u] } }
outside: { app: {} }
timeline:
  - { at: 1s, power_loss: all brokers, for: 1s }
