name: Produce latency by acks and linger.ms
duration: 500ms
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 200/s } }
variants:
  acks-1: { producers.checkout.config: { acks: 1 } }
  acks-all: {}
show: ["latency(checkout, p99)"]
expect: ["latency(checkout, p50) < 20ms"]
