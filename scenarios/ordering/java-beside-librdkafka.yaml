# Do a Java producer and a Python producer send the same key to the same partition?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: librdkafka, confluent-kafka, Python, Go, .NET, Node.js, partitioner, murmur2, CRC32, consistent_random
# keywords: same key different partition, mixed languages, co-partitioning, murmur2_random
name: Java and librdkafka hash keys differently, so the same key lands in two partitions
about: |
  Not by default. The producer chooses the partition, not the broker. The Java client hashes the key with murmur2. The
  clients for Python, Go, .NET and Node.js that are built on librdkafka use CRC32. Here two services write events for
  the same 100 customers to 12 partitions, and about nine of ten customers end up in two partitions. Their events then
  have no order, and two different consumers can own them. With partitioner=murmur2_random, librdkafka agrees with Java.
start: warm
duration: 10s
topics: { customers: { partitions: 12 } }
producers:
  shop: { topic: customers, rate: 50/s, key: sequence(100) }
  support: { topic: customers, rate: 50/s, key: sequence(100), client: librdkafka }
variants:
  defaults: {}
  murmur2: { producers.support.config.partitioner: murmur2_random }
expect:
  - defaults: split_keys(support) between 85 and 97
  - murmur2: split_keys(support) == 0
ask:
  - question: >-
      A Java service and a Python service (librdkafka) write records with the same 100 keys to a topic with 12
      partitions. Both use default settings. How many keys end up in more than one partition?
    variant: defaults
    answers:
      - none, a key always has one partition: split_keys(support) == 0
      - a few, by hash collisions: split_keys(support) between 1 and 20
      - most of them: split_keys(support) > 20
    overlooked: The client computes the partition, and the two libraries use different hash functions.
    next: What happens to the existing keys if you change the partitioner of a running service?
    next.answer: >-
      Most keys move to a different partition, while their existing records stay in the old one. New records of a key
      can then be consumed before its older ones. Stop the producer and let the consumers catch up before the change.
plots: [values]
show:
  - keys that are in two partitions, of 100: split_keys(support)
