# broker.rack is set, but the replicas were assigned manually. What happens when one rack fails?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: rack awareness, broker.rack, replica placement, manual replica assignment, availability zone failure
# keywords: rack failure, multi-AZ, kafka-reassign-partitions, replicas in the same rack
name: A manual replica assignment ignores racks, so one rack failure can block writes
about: |
  Kafka uses an explicit assignment as given and does not check it against broker.rack. Topic hand puts each partition
  on three consecutive brokers, so two replicas share a rack. When rack b fails, two of its six partitions fall below
  min.insync.replicas=2 and reject acks=all writes. Until the brokers are fenced, acks=all also waits on every partition
  with a replica in that rack. For topic placed, the controller put one replica in each rack, so writes stall only until
  the fencing. Neither topic loses an acknowledged record.
start: warm
duration: 90s
cluster: { brokers: 6, racks: { a: [1, 2], b: [3, 4], c: [5, 6] } }
topics:
  hand: { assignment: [[1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 6], [5, 6, 1], [6, 1, 2]], config: { min.insync.replicas: 2 } }
  placed: { partitions: 6, config: { min.insync.replicas: 2 } }
producers:
  ph: { topic: hand, rate: 60/s, partition: round_robin, config: { acks: all } }
  pp: { topic: placed, rate: 60/s, partition: round_robin, config: { acks: all } }
timeline:
  - { id: lost_rack, at: 10s, crash: rack b, for: 50s }
  - { id: fenced_all, wait: fenced(broker 4) }
expect:
  - elapsed(lost_rack, fenced(broker 3)) between 6.9s and 10.3s
  - leader(hand) == [1, 2, 5, 5, 5, 6] at 25s
  - under_min_isr(hand) == [false, true, true, false, false, false] at 25s
  - under_min_isr(placed) == [false, false, false, false, false, false] always
  - errors(ph, NOT_ENOUGH_REPLICAS) > 0
  - errors(pp, NOT_ENOUGH_REPLICAS) == 0
  - gap(ph, hand-4) < 1s
  - gap(ph, hand-5) < 1s
  - gap(ph, hand-0) between 7s and 11.5s
  - gap(ph, hand-1) > 50s
  - lost() == 0
  - gap(pp) between 6.9s and 11.5s
labels: { ph: producer to the manually assigned topic, pp: producer to the topic that Kafka placed }
ask:
  - question: >-
      Racks a, b and c hold brokers 1-2, 3-4 and 5-6. Six partitions with min.insync.replicas=2 are assigned manually to
      brokers 1-3, 2-4, 3-5 and so on. Rack b fails. How many partitions reject acks=all writes?
    until: lost_rack
    answers:
      - two, because they fall below min.insync.replicas:
          - under_min_isr(hand) == [false, true, true, false, false, false] at 25s
      - four, because they have a replica in rack b:
          - under_min_isr(hand) == [true, true, true, true, false, false] at 25s
      - none, because each rack holds one of three replicas:
          - under_min_isr(hand) == [false, false, false, false, false, false] at 25s
    overlooked: Kafka uses a manual assignment as given, even if two replicas of a partition are in the same rack.
    next: How can you find such partitions before a rack fails?
    next.answer: >-
      List the replicas of each partition with kafka-topics.sh --describe, and compare them with the broker.rack of each
      broker. Reassign every partition that has two replicas in one rack. Kafka does not warn about such an assignment.
show:
  - write outage, manual assignment, 2 replicas in the failed rack: gap(ph, hand-1)
  - write outage, rack-aware assignment by Kafka: gap(pp)
