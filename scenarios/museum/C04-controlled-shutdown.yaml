# What does a controlled shutdown save, compared with a broker that just exits?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: controlled.shutdown.enable, graceful shutdown, SIGTERM or SIGKILL, leader handover, broker stop downtime
name: A controlled shutdown moves the leaders before the broker stops
about: |
  It saves the wait for the broker's session to expire. In a controlled shutdown, the controller elects new leaders
  while the broker still runs, so the producer only has to find them. With controlled.shutdown.enable=false, the
  broker exits while it is the leader. Its partitions then accept no writes until the controller fences it, about 9 s
  after its last heartbeat. A crash has the same effect. With acks=all, no record is lost in either case. With acks=1,
  even a controlled shutdown can lose the last few records that the old leader acknowledged.
start: warm
duration: 30s
topics:
  orders: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2]] }
producers:
  checkout: { topic: orders, rate: 30/s, key: uniform(50) }
timeline:
  - { id: stop, at: 5s..7s, shutdown: broker 1 }
variants:
  controlled: {}
  uncontrolled: { cluster.config: { controlled.shutdown.enable: false } }
expect:
  - lost() == 0
  - failed() == 0
  - controlled: gap(checkout, orders-0) < 1.5s
  - uncontrolled: gap(checkout, orders-0) between 6s and 12.5s
plots: [availability]
ask:
  - question: You stop a partition's leader with SIGTERM and default settings. How long does the partition accept no writes?
    until: stop
    variant: controlled
    answers:
      - about a second at most: gap(checkout, orders-0) < 1.5s
      - about 9 s, until its session expires: gap(checkout, orders-0) between 6s and 12.5s
      - until the broker is started again: gap(checkout, orders-0) > 20s
    overlooked: The broker asks the controller to move its leaderships, and it stops only after that.
    next: What must you wait for before you stop the next broker?
    next.answer: >-
      Wait until the restarted broker is back in the ISR of all its partitions, so that no partition is
      under-replicated. A running process is not enough. Otherwise the next stop can take partitions below
      min.insync.replicas.
