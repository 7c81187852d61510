# Does Kafka push records to its consumers?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: push vs pull, pull model, poll, fetch request, poll loop, long polling, consumer polls rarely, prefetch
name: Consumers pull records at their own pace, and brokers never push
about: |
  No. Consumers pull: poll() sends fetch requests, and a record stays in the log whether or not a consumer fetches it.
  Group busy polls continuously and receives each order within milliseconds. Group seldom polls every 10 s and receives
  the orders that have accumulated. Neither group affects the producer. A poll() returns the records that the previous
  poll() fetched, so an order can wait for up to two poll intervals (20 s).
start: warm
duration: 60s
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 20/s } }
consumers:
  busy: { topics: [orders] }
  seldom: { topics: [orders], poll.every: 10s }
expect:
  - end_to_end(busy, p50) < 20ms
  - end_to_end(seldom, p50) > 4s
  - latency(shop, p99) < 100ms
  - unread(seldom) == 0
  - end_to_end(seldom, max) between 15s and 20.5s
show:
  - median end-to-end latency, group busy: end_to_end(busy, p50)
  - median end-to-end latency, group seldom: end_to_end(seldom, p50)
  - median produce latency, producer shop: latency(shop, p50)
labels: { busy: group that polls continuously, seldom: group that polls every 10 s }
plots: [processed]
ask:
  - question: A producer writes 20 orders/s. A consumer calls poll() only every 10 s. When does it receive the orders?
    answers:
      - immediately, when the broker pushes them: end_to_end(seldom, p50) < 1s
      - seconds later, when it fetches them:
          - end_to_end(seldom, p50) > 4s
          - skipped(seldom) == 0
      - some never, because they expire first: skipped(seldom) > 0
    overlooked: A broker sends records only in response to a fetch request. Until then they stay in the log.
    next: What happens to a consumer that does not call poll() for five minutes?
    next.answer: >-
      The consumer exceeds max.poll.interval.ms (5 min by default) and leaves its group. Its partitions are assigned to
      the other members, if there are any. The consumer rejoins at its next poll().
