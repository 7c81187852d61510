# Can a failover to a second cluster lose records that were acknowledged with acks=all?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: MirrorMaker 2, MM2, geo-replication, disaster recovery, RPO, RTO, multi-region, data center, active-passive
# keywords: failover, replication lag, second cluster, cross-cluster replication
name: A failover loses the records that the mirror has not replicated
about: |
  acks=all waits for the in-sync replicas of one cluster. MirrorMaker 2 is a consumer of that cluster, so it replicates
  a record after the acknowledgement. With a healthy mirror, the loss of the first data center costs the records of at
  most one round trip between the clusters. If the mirror stopped 5 s earlier, it costs about 5,000 records, and no
  producer saw an error in that time. The mirror's lag is the recovery point (RPO). The 10 s until the operator moves
  the producer are the recovery time (RTO). The records of those 10 s were never acknowledged. They are in the
  producer's buffer when the failover stops it, so they are sends without a result (`indeterminate`).
start: warm
duration: 25s
topics:
  orders: { config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 1000/s, config: { acks: all } }
mirror: { topics: [orders], latency: 40ms }
timeline:
  - { id: stop, at: 20s, freeze: mirror }
  - { id: disaster, at: 10s, power_loss: all brokers }
  - { id: switch, at: 20s, fail_over: checkout }
variants:
  healthy-mirror: {}
  stopped-mirror: { timeline.stop.at: 5s }
expect:
  - healthy-mirror: [lost() between 1 and 90]
  - stopped-mirror: [lost() between 4990 and 5130, mirror_lag_time(orders) > 4.9s at 9.99s]
  - failover_time(checkout) between 10s and 10.1s
show:
  - acknowledged records lost: lost()
ask:
  - question: The producer uses acks=all, and the mirror is healthy. The first cluster fails. What does the failover lose?
    until: disaster
    variant: healthy-mirror
    answers:
      - the acknowledged records of the last moments: lost() between 1 and 999
      - nothing that was acknowledged: lost() == 0
      - the acknowledged records of several seconds: lost() >= 1000
    overlooked: Replication between clusters is asynchronous. acks=all does not wait for the second cluster.
    next: How would you notice that the mirror has stopped?
    next.answer: >-
      Alert on the mirror's lag, for example on the age of the newest replicated record or heartbeat in the second
      cluster. Also monitor the state of the MirrorMaker 2 tasks. Producers see no error when the mirror stops.
