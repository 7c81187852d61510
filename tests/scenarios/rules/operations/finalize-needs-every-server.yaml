name: metadata.version can be finalized only when every registered server supports it (OP-10, OP-11)
duration: 60s
cluster: { features: { metadata.version: "4.1" } }
topics: { t: {} }
timeline:
  - { at: 1s, restart: [broker 1, broker 2], version: "4.3", one_by_one: true, next.when: under_replicated() == 0 }
  - { finalize: "4.3", gets: INVALID_UPDATE_VERSION }
  - { shutdown: broker 3 }
  - { finalize: "4.3", gets: INVALID_UPDATE_VERSION }
  - { start: broker 3, version: "4.3" }
  - { wait: under_replicated() == 0 }
  - { finalize: "4.3", gets: INVALID_UPDATE_VERSION }
  - { restart: controller, version: "4.3" }
  - { wait: 6s }
  - { finalize: "4.2", gets: ok }
  - { finalize: "4.1", gets: ok }
  - { finalize: "4.3", gets: ok }
  - { finalize: "4.2", gets: INVALID_UPDATE_VERSION }
expect:
  - under_replicated() == 0
