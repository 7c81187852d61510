# The leader crashes and no other replica is in sync. Does the replica with the longest log become leader?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: unclean leader election, unclean.leader.election.enable, eligible leader replicas, ELR, KIP-966, empty ISR
# keywords: offline partition, availability vs consistency, out-of-sync replica, longest log
name: An unclean leader election picks the first live replica, not the longest log
about: |
  No. With unclean.leader.election.enable=true, the first live replica in the assignment becomes leader, however short
  its log is. A replica with a longer log truncates it, so even acks=all records can be lost. With false, the partition
  stays offline until the last in-sync replica returns. With min.insync.replicas=2, a replica whose removal takes the
  ISR below 2 becomes an eligible leader replica (ELR). The controller elects it cleanly with either setting.
start: warm
duration: 100s
cluster: { brokers: 4, config: { replica.lag.time.max.ms: 10000 } }
topics:
  m1: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 1, unclean.leader.election.enable: true } }
  m1f: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 1 } }
  m2: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2, unclean.leader.election.enable: true } }
  m2f: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  hasty: { topics: [m1, m1f, m2, m2f], rate: 80/s, config: { acks: 1, linger.ms: 0 } }
  safe: { topic: m2, rate: 20/s, config: { acks: all } }
timeline:
  - { id: one, at: 3s, cut: broker 1, from: broker 2 }
  - { id: two, at: 23s, cut: broker 1, from: broker 3 }
  - { id: crash, at: 43s, crash: broker 1, for: 40s }
  - { at: 56s, heal: all }
  - { id: back, at: 82s, note: broker 1 is still down }
variants:
  remembered: {}
  forgotten: { cluster.features: { eligible.leader.replicas.version: 0 } }
expect:
  - elapsed(crash, leader(m1-0) == 2) between 6.9s and 10.3s      # elected when broker 1 is fenced
  - recovering(m1-0) ever
  - isr(m1-0) == [2, 3] at back
  - truncations(m1-0 on broker 3) != []                           # it truncates 20 s that broker 2 never had
  - lost(hasty, m1-0) between 780 and 830                         # all records after the first 3 s
  - leader(m1f-0) == none at back
  - remembered: ["isr(m1f-0) == [] at back", "elr(m1f-0) == [1] at back", "last_known_leader(m1f-0) == 1 at back"]
  - remembered: [leader(m2-0) == 3 at back, leader(m2f-0) == 3 at back, unclean_elections(m2) == 0, lost(safe) == 0]
  - remembered: ["lost(hasty, m2-0) between 380 and 430"]         # written while only broker 1 had them
  - forgotten: ["leader(m2-0) == 2 at back", "unclean_elections(m2) == 1", "lost(hasty, m2-0) between 780 and 830"]
  - forgotten: [lost(safe) between 370 and 430]                   # acks=all records are lost too
  - log_end(m1-0 on broker 2) between 50 and 70 at crash          # 3 s at 20 records/s
  - log_end(m1-0 on broker 3) between 450 and 470 at crash        # 23 s
labels: { hasty: producer with acks=1, safe: producer with acks=all }
show:
  - log end of broker 2, the first live replica: log_end(m1-0 on broker 2) at crash
  - log end of broker 3, the longest live log: log_end(m1-0 on broker 3) at crash
  - ID of the broker that is elected: leader(m1-0) at back
plots: [offsets, lost]
ask:
  - question: >-
      Partition m1-0 allows unclean leader election, and only its leader, broker 1, is in sync. Broker 2 has the first
      3 s of the log, and broker 3 has the first 23 s. Broker 1 crashes. Which broker becomes leader?
    until: crash
    variant: remembered
    answers:
      - broker 2, because it is next in the assignment: leader(m1-0) == 2 at back
      - broker 3, because it has the longest remaining log: leader(m1-0) == 3 at back
      - neither, because the partition waits for broker 1: leader(m1-0) == none at back
    overlooked: An unclean election picks the first live replica in the assignment. It does not compare log lengths.
    next: What changes with min.insync.replicas=2?
    next.answer: >-
      Broker 3 becomes an eligible leader replica (ELR) when its removal takes the ISR below 2. The controller elects it
      cleanly, and no record acknowledged with acks=all is lost. The acks=1 records that only broker 1 had are still
      lost.
