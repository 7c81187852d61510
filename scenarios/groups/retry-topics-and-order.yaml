# What is the trade-off of retrying failed records through a retry topic?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: retry topic, non-blocking retry, blocking retry, delayed retry, RetryableTopic, Spring Kafka
# keywords: retry and ordering, retry queue, backoff
name: Retry topics keep the partition moving but break the order per key
about: |
  A retry topic (non-blocking retry) breaks the order per key. Later records with the same key are processed before the
  failed one, so "cancelled" can be processed before "paid". A retry in place (blocking retry) keeps the order, but all
  other records of the partition wait. If order matters, retry in place, or send all later records of that key through
  the retry topic too.
start: warm
duration: 90s
topics:
  orders: { partitions: 3 }
  orders-retry-1: { partitions: 3 }
  orders-retry-2: { partitions: 3 }
  orders-dlt: {}
producers:
  checkout: { topic: orders, rate: 100/s, key: sequence(40), stop: 60s }
consumers:
  billing:
    topics: [orders]
    members: 3
    commit: sync
    on.failure: { fail: 1%, fail.times: 2, then: retry }
    config: { max.poll.records: 50 }
variants:
  in-place: { consumers.billing.on.failure.backoff: 1s }
  retry-topics:
    consumers.billing.on.failure:
      fail.times: 2
      then: retry_topics
      retry_topics: [{ topic: orders-retry-1, delay: 5s }, { topic: orders-retry-2, delay: 10s }]
      dead_letter: orders-dlt
show:
  - median end-to-end latency: end_to_end(billing, p50)
  - records processed out of order per key: processed_out_of_order(billing)
expect:
  - in-place: [processed_out_of_order(billing) == 0, processed(billing) == acked(checkout)]
  - retry-topics: processed_out_of_order(billing) > 20
  - processed_again(billing) == 0
  - dead_lettered(billing) == 0
ask:
  - question: A consumer sends each failed record to a retry topic and processes it later. What is the cost?
    variant: retry-topics
    answers:
      - some valid records are dead-lettered: dead_lettered(billing) > 0
      - there is no cost apart from the extra topic: processed_out_of_order(billing) == 0
      - some records are processed out of order: processed_out_of_order(billing) > 20
    overlooked: Later records with the same key do not wait for the failed record.
    next: How do you retry when order matters?
    next.answer: >-
      Retry in place, and accept that the later records of the partition wait. Alternatively, send all later records of
      the same key through the retry topic too, until the failed record has succeeded.
