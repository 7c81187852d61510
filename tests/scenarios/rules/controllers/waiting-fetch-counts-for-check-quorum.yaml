# KafkaRaftClient handles a waiting fetch again when a write completes it. Real leaders resigned after 3.09 to 3.14 s.
name: a write just after the loss of the majority starts the leader's 3 s again
duration: 10s
cluster: { controllers: 3, config: { controller.quorum.append.linger.ms: 100 } }
topics: { t: {} }
timeline:
  - { at: 2s, create_topic: probe, partitions: 1 }
  - { id: split, at: 2.1s, partition: [[controller 101], [controller 102], [controller 103]], for: 6s }
expect:
  - elapsed(split, controller() == none) between 3s and 3.1s
