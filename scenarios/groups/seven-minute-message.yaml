# What happens if one record takes 7 minutes to process and max.poll.interval.ms is 5 minutes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: max.poll.interval.ms, long-running task, long processing time, CommitFailedException, rebalance loop
# keywords: poll timeout, same message processed repeatedly, consumer kicked out of group, livelock
name: A record that takes longer than max.poll.interval.ms is redelivered forever
about: |
  After 5 minutes the consumer's heartbeat thread leaves the group, and the other member receives the record. The first
  consumer finishes, but its commit fails locally with CommitFailedException. It rejoins, and the rebalance waits for
  the second consumer, which leaves after its own 5 minutes. Processing starts again every 5 minutes, and the record is
  never committed. A pending rebalance does not prevent a commit: a member that needs less than 5 minutes commits
  during the rebalance and ends the loop.
start: warm
duration: 40min
settle: 0s
topics:
  t: { partitions: 1 }
producers:
  p: { topic: t }
consumers:
  g:
    topics: [t]
    members: { 1: { process: 420s }, 2: { process: 420s } }
    commit: sync
    config: { max.poll.records: 1, max.poll.interval.ms: 5min }
timeline:
  - { id: one, at: 1s, send: p, records: 1 }
variants:
  both-slow: {}
  one-fast-enough: { consumers.g.members.2.process: 280s }
expect:
  - both-slow: [delivered(g) == 8, "committed(g, t-0) == 0", "exceptions(g, CommitFailedException) between 6 and 8"]
  - both-slow: total(state(g) == PreparingRebalance) > 15min  # 180 s of every 300 s
  - one-fast-enough: [delivered(g) == 2, "committed(g, t-0) == 1", "elapsed(one, committed(g, t-0) == 1) between 575s and 590s"]
plots: [redelivered]
ask:
  - question: >-
      A record takes 7 minutes to process, and max.poll.interval.ms is 5 minutes. The group has two consumers. How many
      times is the record delivered in 40 minutes?
    until: one
    variant: both-slow
    answers:
      - twice, and the second consumer commits it: delivered(g) == 2
      - eight times, and neither consumer commits it: delivered(g) == 8
      - once, and the first consumer commits it: delivered(g) == 1
    overlooked: Each consumer leaves the group before it can commit, and the other one starts over.
    next: What would you change?
    next.answer: >-
      Raise max.poll.interval.ms above the longest processing time, for example to 10 minutes. Alternatively, process
      the record in a worker thread, pause() the partition and keep calling poll(). Commit when the worker has finished.
labels: { p: producer, g: consumer group }
