# Are records without a key distributed round-robin across the partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: sticky partitioner, null key, no key, round robin, default partitioner, RoundRobinPartitioner
# keywords: all messages go to one partition, partitioner.class, KIP-480, KIP-794
name: Records without a key stick to one partition for about batch.size bytes
about: |
  No. Since Kafka 2.4 the default partitioner is sticky. Since 3.3 it sends about batch.size bytes (16 KB) to one
  partition and then picks the next partition at random. This gives fuller batches and fewer requests. Here more than
  100 consecutive records go to the same partition. The load evens out over time, but over a short period one partition
  can receive everything. RoundRobinPartitioner still rotates on every record, and here it needs about ten times as many
  batches.
start: warm
duration: 20s
topics: { clicks: { partitions: 12 } }
producers: { web: { topic: clicks, rate: 2000/s, value.size: 100B } }
variants:
  default: {}
  in-turn: { producers.web.config.partitioner.class: org.apache.kafka.clients.producer.RoundRobinPartitioner }
expect:
  - default: runs(web, mean) > 100
  - in-turn: runs(web, mean) == 1
  - default: batches(web) between 3100 and 4400
  - in-turn: batches(web) between 36500 and 40000
show:
  - consecutive 100-byte records to one partition: runs(web, mean)
  - batches sent: batches(web)
ask:
  - question: >-
      A producer sends 2,000 small records per second without a key to twelve partitions. How many consecutive records
      go to the same partition?
    variant: default
    answers:
      - exactly one: runs(web, mean) == 1
      - more than 100: runs(web, mean) > 100
      - between 2 and 20: runs(web, mean) between 2 and 20
    overlooked: The sticky partitioner stays on one partition until it has sent about batch.size bytes to it.
    next: What is the benefit of sticky partitioning?
    next.answer: >-
      Consecutive records fill the same batch, so the producer sends fewer, larger batches. This reduces the load on the
      brokers and improves compression. Here round-robin partitioning needs about ten times as many batches.
plots: [values]
