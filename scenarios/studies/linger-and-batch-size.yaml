# How do linger.ms and batch.size change the batches and the produce latency?
# yaml-language-server: $schema=../scenario.schema.json
name: 5,000 records/s of 200 bytes to one partition
start: warm
duration: 3s
topics:
  orders: { partitions: 1 }
producers:
  checkout: { topic: orders, rate: 5000/s, value.size: 200B }
show:
  - p99 produce latency: latency(checkout, p99)
  - Records per batch: batch_records(checkout, mean) from 0s to 3s  # without the last, partial batch
sweep:
  vary:
    producers.checkout.config.linger.ms: [0, 1, 2, 5, 10, 20, 50, 100]
    producers.checkout.config.batch.size: [4096, 16384, 65536, 262144]
  seeds: 1..5
