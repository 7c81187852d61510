# How does the produce latency grow with the load for acks=0, acks=1 and acks=all?
# yaml-language-server: $schema=../scenario.schema.json
name: One producer, one partition, records of 1 kB
start: warm
duration: 2s
topics:
  orders: { partitions: 1 }
producers:
  # The small buffer fills within the run if the rate is too high, so that the sweep detects the saturation.
  checkout: { topic: orders, rate: 1000/s, value.size: 1000B, config: { buffer.memory: 2097152 } }
variants:
  acks-0: { producers.checkout.config: { acks: 0, enable.idempotence: false } }
  acks-1: { producers.checkout.config: { acks: 1, enable.idempotence: false } }
  acks-all: {}
show:
  - p99 produce latency: latency(checkout, p99) from 500ms to 2s
sweep:
  vary:
    producers.checkout.rate: 2000/s, 10000/s..40000/s step 10000/s, 60000/s, 80000/s, 120000/s, 160000/s, 320000/s
  seeds: 1..3
