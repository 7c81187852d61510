# Some devices send much more than others. Does hashing the device id as the key spread the load?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: hash the key, key salting, composite key, choosing a partition key, key cardinality, uneven partitions
# keywords: empty partitions, hash collision, data skew, murmur2, IoT devices
name: Hashing the key yourself does not spread a hot key and can make the skew worse
about: |
  No. A device still has one key, and a key maps to one partition. The producer already hashes every key. With
  hash(device) % 12 as the key, only twelve distinct keys remain. Some of them collide on one partition, other
  partitions stay empty, and more consumers fall behind. A composite key, such as device and minute, does spread the
  load of one device. The cost is that the records of that device are no longer ordered.
start: warm
duration: 60s
settle: 0s
topics: { readings: { partitions: 12 } }
producers: { devices: { topic: readings, rate: 1200/s, key: "hot(10%, 1000)" } }
consumers: { alarm: { topics: [readings], members: 12, process: 6ms, config: { max.poll.records: 50 } } }
variants:
  device: {}
  hash-of-device: { producers.devices.key: "hot(10%, 12)" }
  device-and-minute: { producers.devices.key: uniform(10000) }
expect:
  - device: position_lag(alarm) between 500 and 5000
  - hash-of-device: [position_lag(alarm) > 5000, log_end(readings-3) == 0]
  - device-and-minute: position_lag(alarm) < 500
  - device: position_lag(alarm) > 1000
show:
  - unread records after one minute: position_lag(alarm)
  - records in partition 3: log_end(readings-3)
ask:
  - question: >-
      One of 1,000 devices sends 10% of all records, and its consumer is more than 1,000 records behind. You change the
      key to hash(device) % 12 for 12 partitions. What happens to the lag?
    variant: hash-of-device
    answers:
      - it almost disappears: position_lag(alarm) < 500
      - it stays about the same: position_lag(alarm) between 500 and 5000
      - it grows much larger: position_lag(alarm) > 5000
    overlooked: The producer hashes the key again, and twelve keys do not map to twelve different partitions.
    next: What is the drawback of a composite key?
    next.answer: >-
      The records of one device are spread over several partitions, so they are no longer in order. Different consumers
      receive them, so any state per device must be merged.
