name: a worker is killed when it commits
cluster: { config: { group.initial.rebalance.delay.ms: 0 } }
topics: { orders: {} }
outside: { app: {}, worker: { groups: [mail] } }
timeline:
  - { id: fault, when: offset_commits(worker) >= 1, kill_worker: worker }
  - { after: fault, delay: 50ms, remove_members: worker }
expect: [unprocessed(mail) == 0]
