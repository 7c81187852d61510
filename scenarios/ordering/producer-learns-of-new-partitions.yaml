# I added partitions to a topic. When do running producers use them, and what happens to the order per key?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: metadata.max.age.ms, add partitions, new partitions not used, metadata refresh, stale metadata
# keywords: increase partition count, same key in different partitions, key ordering
name: After partitions are added, producers can map a key differently for up to 5 minutes
about: |
  A running producer uses its cached partition count until it refreshes its metadata, at the latest after
  metadata.max.age.ms (5 minutes by default). No error triggers an earlier refresh, because the old partitions still
  accept its records. A producer that starts later hashes keys over the new partition count. When the topic grows from 3
  to 6 partitions, about half of the keys are written to two partitions at the same time. Their order is lost, although
  both producers work correctly.
start: warm
duration: 330s
topics:
  t: { partitions: 3 }
producers:
  old: { topic: t, rate: 30/s, key: uniform(300) }
  new: { topic: t, rate: 30/s, key: sequence(300), start: manual }
timeline:
  - { id: growth, at: 60s, add_partitions: t, to: 6, gets: ok }
  - { id: started, at: 60.5s, start: new }
  - { id: both, at: 90s, note: both producers have written for 30 s }
variants:
  default: {}
  ten-seconds: { producers.old.config: { metadata.max.age.ms: 10000 }, duration: 110s }
expect:
  - time(sent(new, t-3) > 0) < 62s
  - partition_of(new, k0) == 5                           # with 6 partitions; with 3 it is partition 2
  - errors() == 0
  - split_keys(new) == 0
  - split_keys(old) between 120 and 180                  # murmur2 mod 6 is 3 or more for half of the keys
  - lost() == 0
  - default: ["sent(old, t-3) == 0 at both", "partition_of(old, k0) == 2 at both"]
  - default: ["elapsed(growth, sent(old, t-3) > 0) between 200s and 301s"]
  - ten-seconds: ["elapsed(growth, sent(old, t-3) > 0) < 11.5s"]
ask:
  - question: >-
      A topic grows from 3 to 6 partitions while a producer is running. When does the producer start to write to the new
      partitions?
    until: growth
    variant: default
    answers:
      - minutes later, when it refreshes its metadata: elapsed(growth, sent(old, t-3) > 0) between 200s and 301s
      - only after a restart, when it bootstraps again: sent(old, t-3) == 0
      - immediately, when the brokers notify it: elapsed(growth, sent(old, t-3) > 0) < 2s
    overlooked: The producer uses its cached partition count until metadata.max.age.ms triggers a refresh.
    next: What happens to the order of a key's records in the meantime?
    next.answer: >-
      The order is lost for about half of the keys. The running producer hashes them over three partitions, and a newer
      producer hashes them over six. Such a key is written to two partitions at the same time.
show:
  - time until the running producer uses a new partition: elapsed(growth, sent(old, t-3) > 0)
plots:
  - Records sent to the new partition t-3, old producer: sent(old, t-3)
  - Records sent to the new partition t-3, new producer: sent(new, t-3)
  - Keys of the old producer that are in two partitions: split_keys(old)
