# The variant kraft-30 of scenarios/operations/why-not-a-million-partitions.yaml, with a separate controller.
name: A broker with 31 partitions crashes and starts again
duration: 16s
cluster: { config: { num.recovery.threads.per.data.dir: 2 } }
topics:
  orders: { assignment: [[1, 2, 3]] }
  audit: { partitions: 30 }
timeline:
  - { at: 2s, crash: broker 1 }
  - { id: back, at: 15s, start: broker 1 }
show: ["elapsed(back, under_replicated() == 0)"]
