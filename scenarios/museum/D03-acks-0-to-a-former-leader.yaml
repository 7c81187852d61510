# Does acks=0 lose records when the leadership moves without a failure?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: acks=0, preferred leader election, leader change, NOT_LEADER_OR_FOLLOWER, connection closed, stale metadata
name: After a leader change, a producer with acks=0 loses records and receives no error
about: |
  Yes. The producer sends to the former leader until it refreshes its metadata. That broker cannot return an error for a
  request with acks=0, so it drops the records and closes the connection. The producer then refreshes its metadata, but
  it does not retry them. With acks=1 or acks=all it gets NOT_LEADER_OR_FOLLOWER, and retries at the new leader.
  Only acks=all is safe, though: acks=1 can lose the last few records that the former leader acknowledged.
start: warm
duration: 8s
cluster: { config: { auto.leader.rebalance.enable: false } }
topics:
  clicks: { assignment: [[1, 2, 3]] }
producers:
  tracker: { topic: clicks, rate: 20/s, config: { acks: 0 } }
timeline:
  - { at: 2s, reassign: clicks-0, to: [2, 1, 3] }
  - { id: move, at: 4s, elect: clicks-0, type: preferred }
variants:
  acks-0: {}
  acks-all: { producers.tracker.config.acks: all }
expect:
  - leader(clicks-0) == 2
  - failed(tracker) == 0
  - acks-0: lost(tracker) between 1 and 5
  - acks-all: [lost(tracker) == 0, "errors(tracker, NOT_LEADER_OR_FOLLOWER) > 0"]
show:
  - NOT_LEADER_OR_FOLLOWER errors received: errors(tracker, NOT_LEADER_OR_FOLLOWER)
  - records lost: lost(tracker)
plots: [latency, lost]
ask:
  - question: An operator moves the leadership of a partition. No broker fails. Does a producer with acks=0 lose records?
    until: move
    variant: acks-0
    answers:
      - yes, those that it sends to the former leader: lost(tracker) > 0
      - no, the former leader forwards them: lost(tracker) == 0
    overlooked: Brokers never forward records, and acks=0 has no response that could carry an error.
    next: What does each rolling restart cost such a producer?
    next.answer: >-
      The producer can lose a few records at each leader change, without any error. A rolling restart moves the
      leadership of every partition at least once. The preferred leader election afterwards moves many of them again.
