name: groupMetadata() of a member that has unsubscribed still names its last generation
# ConsumerCoordinator.groupMetadata is written in the constructor and in onJoinComplete, nowhere else.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - wait: state(g) == Stable
  - { wait: 1s }
  - { unsubscribe: g/1 }
  - { wait: 1s }
  - { begin: p }
  - { id: sent, send_offsets: p, group: g/1, offsets: { t-0: 5 }, gets: CommitFailedException }
  - { wait: 1s }
