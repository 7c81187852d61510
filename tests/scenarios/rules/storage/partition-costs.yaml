name: Each key of the partition costs adds its time, and the included partitions add none
settle: 0s
cluster:
  host:
    replica.first: 0s
    partitions.included: 10
    partition.metadata: 100ms
    replica.change: 200ms
    replica.create: 1s
    log.open: 2s
    log.recover: 1s
    log.close: 4s
topics: { t: { partitions: 20 } }
timeline:
  - { at: 1s, crash: broker 3 }
  - wait: 20s
  - expect: [dead(t) - unnoticed(t) between 1s and 1.1s]     # 10 * 100 ms; the leaders come first, and are included
  - { id: unclean, start: broker 3 }
  - wait: under_replicated() == 0
  - wait: 10s
  - { shutdown: broker 2, id: stop }
  - wait: not alive(broker 2)
  - { id: clean, start: broker 2 }
  - wait: under_replicated() == 0
expect:
  - elapsed(unclean, not fenced(broker 3)) between 20.38s and 22.2s   # 3 s + 0.38 to 2.1 s + 10 * (3 s / 2 threads + 200 ms)
  - elapsed(clean, not fenced(broker 2)) between 15.38s and 17.2s
  - elapsed(stop, not alive(broker 2)) - elapsed(stop, fenced(broker 2)) between 20.7s and 20.8s
