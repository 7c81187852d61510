# yaml-language-server: $schema=../scenario.schema.json
name: a transaction marker needs three passes to go
about: |
  One pass removes the transaction's data, the next one that finds none left stamps the marker with the delete horizon, a later one drops it.
  Aborted data goes in the first pass; committed data when newer values supersede it. So the abort marker goes one pass before the commit markers.
kafka: "4.3"
settle: 0s
cluster:
  brokers: 1
  controllers: 1
  config: { log.cleaner.backoff.ms: 500, transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1 }
topics:
  t:
    partitions: 1
    replication.factor: 1
    config: { cleanup.policy: compact, internal.segment.bytes: 700, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 3000 }
producers:
  x: { topic: t, config: { transactional.id: x1 } }
  w: { topic: t, config: { enable.idempotence: false } }
timeline:
  - { send: x, batches: [[[a, c1], [b, c1]]], transaction: commit }      # 0, 1, marker 2
  - { send: x, batches: [[[a, ab], [c, ab]]], transaction: abort }       # 3, 4, marker 5
  - { send: x, batches: [[[d, c2]]], transaction: commit }               # 6, marker 7
  - wait: log_end(t-0) == 8                                              # the answer does not wait for the marker
  - send: w
    batches: [[[z0, v0]], [[z1, v1]], [[z2, v2]], [[z3, v3]], [[z4, v4]], [[z5, v5]], [[z6, v6]], [[z7, v7]], [[z8, v8]], [[z9, v9]], [[z10, v10]], [[z11, v11]]]
  - wait: first_dirty(t-0) == 11
    within: 5s
  - expect:
      - segments(t-0) == [[0, 602], [11, 652]]                           # 683 before: 3, 4 are gone, the three markers (78 bytes each) are there
  # The recording has no times for its own steps, but its 452 bytes show that they took time. A stamped marker stores
  # its timestamp as a varint relative to the delete horizon, in 3 bytes only if they are more than 8.192 s apart. The
  # idle time, one cleaner backoff and delete.retention.ms add up to 7.5 s at most.
  - wait: 1.5s
  - wait: 4s
  - { send: x, batches: [[[a, c3], [b, c3], [d, c3]]], transaction: commit }
  - wait: log_end(t-0) == 24
  - send: w
    batches: [[[z12, v12]], [[z13, v13]], [[z14, v14]], [[z15, v15]], [[z16, v16]], [[z17, v17]], [[z18, v18]], [[z19, v19]], [[z20, v20]], [[z21, v21]],
              [[z22, v22]], [[z23, v23]]]
  - wait: first_dirty(t-0) == 31
    within: 5s
  - expect:
      - segments(t-0) == [[0, 452], [11, 652], [20, 687], [31, 370]]     # c1, c2 superseded; all three markers, 5 with a horizon
  - wait: 4s
  - send: w
    batches: [[[z24, v24]], [[z25, v25]], [[z26, v26]], [[z27, v27]], [[z28, v28]], [[z29, v29]], [[z30, v30]], [[z31, v31]], [[z32, v32]], [[z33, v33]],
              [[z34, v34]], [[z35, v35]]]
  - wait: first_dirty(t-0) == 40
    within: 5s
  - expect:
      - segments(t-0) == [[0, 376], [11, 652], [20, 687], [31, 666], [40, 592]]    # 2 and 7, stamped now
  - wait: 4s
  - send: w
    batches: [[[z36, v36]], [[z37, v37]], [[z38, v38]], [[z39, v39]], [[z40, v40]], [[z41, v41]], [[z42, v42]], [[z43, v43]], [[z44, v44]], [[z45, v45]],
              [[z46, v46]], [[z47, v47]]]
  - wait: first_dirty(t-0) == 58
    within: 5s
expect:
  - segments(t-0) == [[0, 216], [11, 652], [20, 687], [31, 666], [40, 666], [49, 666], [58, 148]]    # no old marker left; 23 stays with its data
  - log_start(t-0) == 0
  - log_end(t-0) == 60
