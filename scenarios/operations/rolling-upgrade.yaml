# How do I upgrade Kafka without downtime, and until when can I roll back?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: rolling upgrade, rollback, downgrade, metadata.version, finalize, kafka-features.sh, KIP-778
# keywords: INVALID_UPDATE_VERSION, UNSUPPORTED_VERSION, inter.broker.protocol.version, zero downtime upgrade
name: An upgrade can be rolled back until metadata.version is finalized
about: |
  An upgrade has two steps. First, each controller and broker restarts with the new software, one at a time. The cluster
  still uses the old metadata.version, so a broker can return to the old software. Second, the operator finalizes the
  new metadata.version. After that, the controller rejects the registration of an older broker. It also rejects a
  downgrade of metadata.version, because Kafka 4.3 changed the metadata format. No record is lost or fails.
start: warm
duration: 80s
cluster: { features: { metadata.version: "4.2" } }
topics:
  orders: { partitions: 3, config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 20/s }
timeline:
  - { at: 1s, restart: controller, version: "4.3" }
  - { at: 6s, restart: all brokers, version: "4.3", one_by_one: true, next.when: under_replicated() == 0 }
  - { id: finalize, finalize: "4.3", gets: ok }
  - { id: downgrade, finalize: "4.2", gets: INVALID_UPDATE_VERSION }
  - { id: rollback, restart: broker 3, version: "4.2" }
variants:
  not-finalized:
    timeline.finalize: { finalize: "4.2" }
    timeline.downgrade: { gets: ok }
  finalized: {}
expect:
  - lost() == 0
  - failed() == 0
  - not-finalized: ["errors(broker 3, UNSUPPORTED_VERSION) == 0", under_replicated() == 0 at 79s]
  - finalized: ["errors(broker 3, UNSUPPORTED_VERSION) > 0", under_replicated() > 0 at 79s]
ask:
  - question: >-
      All servers run Kafka 4.3, and you have finalized metadata.version 4.3. You restart one broker with Kafka 4.2.
      What happens?
    until: rollback
    variant: finalized
    answers:
      - the broker cannot join the cluster: errors(broker 3, UNSUPPORTED_VERSION) > 0
      - the broker rejoins the ISR as before: under_replicated() == 0 at 79s
      - the cluster loses records: lost() > 0
    overlooked: Finalizing metadata.version, and not the restart, is the step that cannot be undone.
    next: How long would you run the new software before you finalize?
    next.answer: >-
      Kafka sets no limit, so wait until you are sure that you will not roll back. A common choice is several days that
      include peak load. Features that need the new metadata.version are unavailable until you finalize.
plots:
  - "Under-replicated partitions: under_replicated()"
  - "UNSUPPORTED_VERSION errors of broker 3 after its rollback: errors(broker 3, UNSUPPORTED_VERSION)"
show:
  - under-replicated partitions after the rollback: under_replicated() at 79s
  - UNSUPPORTED_VERSION errors of broker 3: errors(broker 3, UNSUPPORTED_VERSION)
