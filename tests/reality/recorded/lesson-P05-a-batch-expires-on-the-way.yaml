# The set-up of scenarios/museum/P05-a-batch-expires-on-the-way.yaml as it was recorded, with a cold start.
name: An expired batch may still be in the log; the producer continues with a new epoch
duration: 60s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 50/s, config: { acks: all, linger.ms: 0, request.timeout.ms: 5000, delivery.timeout.ms: 6000 } }
timeline:
  - { id: deaf, at: 20s, cut: leader of orders-0, from: checkout, direction: out, for: 15s }
expect:
  - exceptions(checkout, TimeoutException) > 0
  - failed_in_log(checkout) > 0
  - producer_epoch(checkout) >= 1
  - lost(checkout) == 0
  - duplicated(checkout) == 0
  - reordered(checkout) == 0
  - acked(checkout) > 1500
show:
  - records reported as failed: failed(checkout)
  - ... and stored in the log anyway: failed_in_log(checkout)
  - producer epoch before the timeouts: producer_epoch(checkout) at deaf
  - producer epoch at the end: producer_epoch(checkout)
