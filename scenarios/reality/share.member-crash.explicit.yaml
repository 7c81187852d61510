# yaml-language-server: $schema=../scenario.schema.json
name: the closed connection of a crashed share consumer releases its records at once
about: |
  Member 1 acquires 40 records and crashes about 14 s later, just before its lock of 15 s expires. The leader drops the
  share session with the connection. Member 2 receives the records within about 50 ms. The group keeps the crashed
  member until its session expires.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  q: { assignment: [[1, 2, 3]], preload: { records: 40, spacing: 20ms, batch: 1, key: sequence(40) } }
consumers:
  s:
    topics: [q]
    share: true
    members: 2
    process: manual
    config: { share.acknowledgement.mode: explicit, share.auto.offset.reset: earliest, share.record.lock.duration.ms: 15000 }
timeline:
  - { poll: s/1, timeout: 40s }
  - id: taken
    wait: delivered(s/1) == 40
  - { id: waiting, after: taken, delay: 5s, poll: s/2, timeout: 60s }
  - { id: kill, after: taken, delay: 14.1s..14.3s, crash: s/1 }
  - wait: delivered(s/2) == 40
  - expect:
      - members(s) == 2  # the session has not expired
      - acquired(s) == 40
  - wait: 2s
expect:
  - elapsed(kill, delivered(s/2) == 40) < 0.2s  # the operating system closes the connection
  - deliveries(s, k0) == 2
  - deliveries(s, k39) == 2
