# yaml-language-server: $schema=../scenario.schema.json
name: a renewal restarts the acquisition lock
about: |
  Member 1 holds 40 records under a lock of 15 s and renews it after 8 s. The lock expires 15 s after the renewal.
  Member 2 then receives the records with delivery count 2.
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
  - { id: waiting, after: taken, delay: 1s, poll: s/2, timeout: 60s }
  - { id: renew, after: taken, delay: 8s, acknowledge: s/1, type: renew }
  - { id: sent, after: renew, commit: s/1, gets: ok }
  - after: taken
    delay: 22s
    expect:
      - delivered(s/2) == 0  # the first lock would have ended 7 s ago
      - acquired(s) == 40
  - wait: delivered(s/2) == 40
  - wait: 1s
expect:
  - elapsed(sent, delivered(s/2) == 40) between 14.9s and 15.3s
  - elapsed(taken, delivered(s/2) == 40) between 22.9s and 23.6s
  - deliveries(s, k0) == 2
  - deliveries(s, k39) == 2
