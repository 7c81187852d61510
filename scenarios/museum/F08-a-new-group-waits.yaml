# Five consumers of a new group start two seconds apart. How many rebalances does that cause?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: group.initial.rebalance.delay.ms, initial rebalance delay, slow consumer startup, first poll returns nothing
# keywords: new consumer group, 3 second delay, group generation, empty group
name: A new group delays its first rebalance so that all members join at once
about: |
  Only the initial one. When the first member joins an empty group, the coordinator waits for
  group.initial.rebalance.delay.ms (3 s). If another member joins during that window, it waits for one more window. Here
  the windows end at 3, 6, 9 and 12 s, and the group starts consuming at 12 s. Without the delay, the group forms
  immediately and then rebalances several times as the other consumers join.
duration: 30s
topics:
  orders: { partitions: 5 }
producers:
  checkout: { topic: orders, rate: 100/s }
consumers:
  billing: { topics: [orders], members: { 1: { start: 0s }, 2: { start: 2s }, 3: { start: 4s }, 4: { start: 6s }, 5: { start: 8s } }, config: { auto.offset.reset: earliest } }
timeline:
  - { id: formed, wait: state(billing) == Stable }
variants:
  as-it-is: {}
  without-delay: { cluster.config.group.initial.rebalance.delay.ms: 0 }
expect:
  - as-it-is: [rebalances(billing) == 0, generation(billing) == 1, time(state(billing) == Stable) between 12s and 12.5s]
  - without-delay: [rebalances(billing) between 2 and 4, time(state(billing) == Stable) < 1s]
  - members(billing) == 5
ask:
  - question: >-
      Five consumers of a new group start two seconds apart. What is the group's generation once all have joined?
    variant: as-it-is
    answers:
      - generation 5: generation(billing) == 5
      - generation 1: generation(billing) == 1
      - generation 2: generation(billing) == 2
    overlooked: >-
      The coordinator extends the first rebalance of an empty group as long as a new member joins in each 3 s window.
    next: How does this delay affect the startup time of a service?
    next.answer: >-
      A classic group that was empty starts consuming at least 3 s after its first member joins, and here after 12 s. A
      consumer that joins a running group has no such delay. For tests, set group.initial.rebalance.delay.ms=0 on the
      broker.
plots: [ownership]
