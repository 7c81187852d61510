# Who decides which partition a record goes to?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: partitioning strategies, explicit partition, manual partition, key hash, round robin, ProducerRecord
name: The producer chooses the partition, and an explicit number overrides the key
about: |
  The producer decides, and the broker appends the record where it is told to. Each producer here sends 30 records with
  the same key to its own topic with three partitions. By default the producer hashes the key, so all 30 go to one
  partition. An explicit partition number in the record overrides the key. A round-robin partitioner ignores the key and
  sends ten records to each partition, so the records of that key are no longer in one ordered log.
start: warm
duration: 10s
topics: { by-key: { partitions: 3 }, explicit: { partitions: 3 }, in-turn: { partitions: 3 } }
producers:
  hashing: { topic: by-key, rate: 10/s, count: 30, key: constant(anna) }
  pinning: { topic: explicit, rate: 10/s, count: 30, key: constant(anna), partition: 2 }
  rotating: { topic: in-turn, rate: 10/s, count: 30, key: constant(anna), partition: round_robin }
expect:
  - log_end(by-key) == [0, 30, 0]
  - log_end(explicit) == [0, 0, 30]
  - log_end(in-turn) == [10, 10, 10]
show:
  - records in partitions 0, 1 and 2, by key: log_end(by-key)
  - ... same key, explicit partition 2: log_end(explicit)
  - ... same key, round robin: log_end(in-turn)
ask:
  - question: >-
      The key anna hashes to partition 1. A producer sends records with that key and names partition 2. Where are they
      stored?
    answers:
      - in partition 1: log_end(explicit-1) == 30
      - in partition 2: log_end(explicit-2) == 30
      - nowhere, because the broker rejects them: failed(pinning) == 30
    overlooked: The broker does not check that a key matches its partition.
    next: Where does a record without a key go?
    next.answer: >-
      The producer still chooses. By default, the Java producer sends about batch.size bytes to one partition and then
      picks the next partition at random (sticky partitioning). An explicit partition number overrides this.
plots: [values]
