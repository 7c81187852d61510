name: a worker of a queue dies with messages in hand
duration: 60s
topics: { unused: { partitions: 1 } }
queues:
  tasks: { kind: sqs }
producers:
  web: { queue: tasks, rate: 20/s, burst: 60, stop: 40s }
consumers:
  resize: { queue: tasks, members: 3, process: 100ms, prefetch: 10, confirm: together }
timeline:
  - { id: oom, at: 12.55s, crash: resize/2 }
expect:
  - processed_again(resize) == 0
