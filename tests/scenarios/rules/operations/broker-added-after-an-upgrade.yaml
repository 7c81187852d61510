name: A broker that is added after an upgrade supports the finalized metadata.version (OP-12)
duration: 40s
cluster: { brokers: 1, features: { metadata.version: "4.2" } }
topics: { t: {} }
timeline:
  - { at: 1s, restart: [controller, broker 1], version: "4.3", one_by_one: true }
  - { at: 20s, finalize: "4.3", gets: ok }
  - { add_broker: 2 }
expect:
  - registered(broker 2) at 39s
  - errors(broker 2, UNSUPPORTED_VERSION) == 0
