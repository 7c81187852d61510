# A network partition isolates the leader from the cluster but not from clients. What happens to their writes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: split brain, network partition, zombie leader, isolated leader, stale leader, two leaders, log truncation
# keywords: leader epoch, acks=1 data loss, fencing, CAP theorem
name: An isolated leader acknowledges acks=1 writes that are lost when the network heals
about: |
  No broker fences itself. The controller elects a new leader, but the isolated leader keeps acknowledging acks=1
  records for as long as clients send to it (split brain). When the network heals, it becomes a follower and truncates
  its log to the start of the new leader epoch. Here all acks=1 records of those 30 s are lost. With acks=all the
  isolated leader acknowledges nothing. That producer retries at the new leader after request.timeout.ms (30 s), and no
  acknowledged record is lost.
start: warm
duration: 60s
topics:
  a: { assignment: [[1, 2, 3]] }
  b: { assignment: [[1, 2, 3]] }
producers:
  hasty: { topic: a, rate: 100/s, config: { acks: 1, enable.idempotence: false } }
  careful: { topic: b, rate: 100/s, config: { acks: all } }
timeline:
  - { id: cut, at: 10s, isolate: leader of a-0, except: clients, for: 30s }
  - { id: elected, wait: leader(a-0) == 2 }
  - expect: believes(hasty, leader(a-0)) == 1
expect:
  - elapsed(cut, leader(a-0) == 2) between 6.9s and 10.2s
  - lost(hasty) between 2900 and 4200      # 30 s of records, plus those until the old leader finds out
  - lost(careful) == 0
  - gap(hasty) < 3s                        # the acks=1 producer notices nothing
  - gap(careful) between 28s and 36s       # the request times out after 30 s, then the producer finds the new leader
  - count(truncations(a-0 on broker 1)) == 1
  - identical(a)
  - identical(b)
labels: { careful: producer with acks=all, hasty: producer with acks=1 }
plots: [latency]
ask:
  - question: >-
      For 30 s the leader is isolated from the other brokers and the controller, but not from its clients. What happens
      to the records that it acknowledges with acks=1 during that time?
    until: cut
    answers:
      - all are lost when it truncates its log: lost(hasty) between 2900 and 4200
      - all are kept when the followers catch up: lost(hasty) == 0
      - only those of one second are lost, then it resigns: lost(hasty) between 1 and 200
    overlooked: >-
      No broker fences itself. When the network heals, the old leader truncates its log to match the new leader.
    next: What does a producer with acks=all notice?
    next.answer: >-
      The producer gets no acknowledgements, because the isolated leader cannot replicate the records. After
      request.timeout.ms (30 s), it refreshes its metadata and retries at the new leader. No acknowledged record is
      lost.
