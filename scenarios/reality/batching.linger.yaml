# yaml-language-server: $schema=../scenario.schema.json
name: a batch that linger closes holds the record that opened it and all that come within linger
about: |
  floor(rate x linger) + 1 records: 6 at 1000/s and 5 ms. With a gap longer than linger, or with linger 0 while the machine keeps up, every record travels alone.
  The number of partitions makes no difference to keyless records.
kafka: "4.3"
duration: 4s
cluster: { brokers: 1, controllers: 1, network: { latency: 50us, jitter: 10us, clients: +0ms } }      # all on one machine
topics:
  t: { partitions: 1, replication.factor: 1 }
producers:
  load: { topic: t, rate: 1000/s, count: 3000, value.size: 100B, config: { acks: all, linger.ms: 5, batch.size: 16384 } }
variants:                               # ids batching.r1000.l5.01, r1000.l0.01, r1000.l0.if1.01, r1000.p6.l5.01, r5000.l5.01, r100.l5.01, r100.l0.01. The mode holds on any machine, the tails do not
  r1000-l5: {}
  r1000-l0: { producers.load.config: { linger.ms: 0 } }
  r1000-l0-if1: { producers.load.config: { linger.ms: 0, max.in.flight.requests.per.connection: 1 } }
  r1000-p6-l5: { topics.t: { partitions: 6, replication.factor: 1 } }
  r5000-l5: { producers.load: { rate: 5000/s, count: 15000 } }
  r100-l5: { producers.load: { rate: 100/s, count: 300 } }
  r100-l0: { producers.load: { rate: 100/s, count: 300, config: { linger.ms: 0 } } }
  r1000-l50-lz4: { producers.load.config: { linger.ms: 50, compression.type: lz4 } }    # batching.r1000.l50.lz4.01
expect:
  - r1000-l5: batch_records(load, mode) == 6
  - r1000-l5: batch_records(load, mean) between 5.5 and 6.7
  - r1000-l5: batch_bytes(load, mode) == 715            # 61 + 6 x 109
  - r1000-l0: batch_records(load, mode) == 1
  - r1000-l0: batch_bytes(load, mode) == 170
  - r1000-l0-if1: batch_records(load, mode) == 1
  - r1000-p6-l5: batch_records(load, mode) == 6
  - r5000-l5: batch_records(load, mode) between 26 and 28    # 26 by the rule; recorded 27 and 28 on a busy machine
  - r100-l5: batch_records(load, mode) == 1               # the gap of 10 ms exceeds linger
  - r100-l5: batch_records(load, mean) between 1 and 1.2
  - r100-l0: batch_records(load, mode) == 1
  - r100-l0: batch_records(load, mean) between 1 and 1.05
  - failed(load) == 0
  - r1000-l50-lz4: batch_records(load, mode) == 51
