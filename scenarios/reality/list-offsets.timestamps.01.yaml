# yaml-language-server: $schema=../scenario.schema.json
name: A lookup by timestamp can find nothing although later records match
about: |
  ListOffsets searches only the first segment whose largest timestamp reaches the target, from the log start offset on.
  Offset 3 has the largest timestamp of the first segment (500 ms). After it is deleted, the targets 401 to 500 ms find
  nothing, and 501 ms finds offset 6.
kafka: "4.3"
settle: 0s
cluster: { brokers: 1, controllers: 1 }
topics:
  t: { partitions: 1, replication.factor: 1, config: { internal.segment.bytes: 365 } }
producers:
  w: { topic: t, config: { enable.idempotence: false } }
timeline:
  - at: 1s
    send: w
    batches: [[[k0, v00, 100ms]], [[k1, v01, 300ms]], [[k2, v02, 200ms]], [[k3, v03, 500ms]], [[k4, v04, 400ms]], [[k0, v05, 400ms]], [[k1, v06, 600ms]],
              [[k2, v07, 50ms]], [[k3, v08, 700ms]], [[k4, v09, 650ms]], [[k0, v10, 700ms]], [[k1, v11, 690ms]], [[k2, v12, 10ms]], [[k3, v13, 900ms]],
              [[k4, v14, 800ms]]]
  - expect:
      - segments(t-0) == [[0, 365], [5, 365], [10, 365]]
      - offset_at(t-0, 0ms) == 0
      - offset_at(t-0, 100ms) == 0
      - offset_at(t-0, 101ms) == 1                   # 300 comes first, 200 is behind it
      - offset_at(t-0, 300ms) == 1
      - offset_at(t-0, 301ms) == 3
      - offset_at(t-0, 401ms) == 3
      - offset_at(t-0, 500ms) == 3
      - offset_at(t-0, 501ms) == 6
      - offset_at(t-0, 601ms) == 8
      - offset_at(t-0, 700ms) == 8
      - offset_at(t-0, 701ms) == 13
      - offset_at(t-0, 900ms) == 13
      - offset_at(t-0, 901ms) == none
  - { delete_records: t-0, before: 4, gets: ok }
expect:
  - log_start(t-0) == 4
  - offset_at(t-0, 0ms) == 4
  - offset_at(t-0, 101ms) == 4
  - offset_at(t-0, 400ms) == 4
  - offset_at(t-0, 401ms) == none                    # although offset 6 (600 ms) matches
  - offset_at(t-0, 500ms) == none
  - offset_at(t-0, 501ms) == 6
  - offset_at(t-0, 701ms) == 13
  - offset_at(t-0, 901ms) == none
