# The leader loses power with 30 s of records still in its page cache. Is any data lost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: broker power failure, page cache, replication instead of fsync, unflushed data, unclean shutdown
# keywords: machine crash, replica recovery, hardware failure
name: One broker's power loss erases its unflushed records, but the replicas have them
about: |
  No. Kafka relies on replication, not on fsync. The broker restarts without the last 30 s or so of its log. With
  acks=all the in-sync followers have every acknowledged record, and one of them becomes the leader. The restarted
  broker then fetches the missing records. A machine without power does not close its TCP connections. The producer
  therefore waits until request.timeout.ms expires, or until the machine is back and resets the connection.
start: warm
duration: 70s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 200/s, config: { acks: all } }
timeline:
  - { id: power, at: 40s, power_loss: leader of orders-0, for: 15s }
  - { id: gone, wait: leader(orders-0) == 2 }
  - expect: log_end(orders-0 on broker 1) < 4000              # flushed at age 30 s, checked every 5 s
  - { id: whole, wait: "isr(orders-0) == [1, 2, 3]", within: 60s }
expect:
  - elapsed(power, leader(orders-0) == 2) between 6.9s and 10.2s
  - gap(checkout) between 6.9s and 41s                        # ends at request.timeout.ms or a TCP reset
  - lost(checkout) == 0
  - duplicated(checkout) == 0
  - failed(checkout) == 0
  - identical(orders)
  - unclean_elections() == 0
  - log_end(orders-0 on broker 1) between 900 and 2100 at gone  # 30 to 35 s of the 40 s are missing
plots: [offsets, lost]
ask:
  - question: >-
      The producer uses acks=all, and the topic has three replicas. The leader loses power before the last 30 s of
      records reach its disk. Which acknowledged records are lost?
    until: power
    answers:
      - none of the records: lost(checkout) == 0
      - those of the last second: lost(checkout) between 1 and 400
      - those of the last 30 s: lost(checkout) > 1000
    overlooked: The followers have every acknowledged record, and one of them becomes the leader.
    next: What happens if the followers lose power at the same moment?
    next.answer: >-
      Acknowledged records can then be lost, because no replica keeps its page cache. Only the records on the new
      leader's disk survive. With Linux defaults, up to about 35 s of records are lost.
