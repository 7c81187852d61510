# How do you ingest the readings of very many devices?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: IoT, sensors, telemetry, device ingestion, MQTT gateway, partition by device id, event type as key
# keywords: autoscaling consumers, scale on consumer lag, KEDA, key cardinality
name: With the device id as the key, added consumers share the load and each device stays in order
about: |
  Let a few gateways produce for the devices, use the device id as the key, and create more partitions than you have
  consumers. Here 100,000 devices send 900 readings per second to 12 partitions. Two consumers process 200 per second
  each, so a backlog grows. At 5,000 unread records an autoscaling rule adds ten consumers. The group catches up. The
  readings of each device stay in order. With the type of reading as the key, there are only three keys. At most three
  partitions get records, each more than one consumer can process, so the added consumers do not stop the lag.
start: warm
duration: 40s
settle: 0s
topics: { readings: { partitions: 12 } }
producers:
  gateway: { topic: readings, instances: 3, rate: 300/s, key: uniform(100000), config: { linger.ms: 200 } }
consumers:
  storage:
    topics: [readings]
    members: 2
    process: 5ms
    config: { max.poll.records: 100 }
timeline:
  - { id: scale, when: position_lag(storage) > 5000, join: storage, members: 10 }
variants:
  device-id: {}
  type-of-reading: { producers.gateway.key: uniform(3) }
expect:
  - members(storage) == 12
  - device-id: [position_lag(storage) < 500, "out_of_order(storage, key) == 0"]
  - type-of-reading: position_lag(storage) > 10000
show:
  - unread readings at the end: position_lag(storage)
  - readings out of order within a key: out_of_order(storage, key)
ask:
  - question: >-
      Devices send three types of readings, 300 per second each, and the type is the key. A consumer processes 200 per
      second. The topic has 12 partitions, and the group grows from 2 to 12 consumers. What happens to the lag?
    variant: type-of-reading
    until: scale
    answers:
      - it disappears: position_lag(storage) < 500
      - it stays where it is: position_lag(storage) between 500 and 8000
      - it keeps growing: position_lag(storage) > 8000
    overlooked: Three keys use at most three partitions, and a partition has one consumer in a group.
    next: What do you do if one device sends more than one consumer can process?
    next.answer: >-
      Spread that device over several partitions with a composite key, and accept that its readings lose their order. If
      the order matters, make the consumer faster, or aggregate or limit the device's readings at the gateway.
