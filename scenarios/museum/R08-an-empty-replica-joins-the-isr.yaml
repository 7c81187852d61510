# Can a broker with an empty disk be added to the ISR?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-903, broker epoch, delayed AlterPartition, INELIGIBLE_REPLICA, disk replaced, KIP-841, Kafka 3.4
name: Before Kafka 3.5, a delayed request could add a restarted, empty replica to the ISR
about: |
  Yes, up to Kafka 3.4. Broker 2 catches up, and the leader asks the controller to add it to the ISR. While that request
  is delayed, broker 2 restarts with an empty disk. The controller then adds it, and elects it when the leader crashes.
  All records are lost. From Kafka 3.5 on (KIP-903), the request has the broker epoch of the follower. The KRaft
  controller rejects the outdated epoch, and the partition is offline until the leader returns. ZooKeeper mode does not
  have this check in any release.
kafka: "3.4"
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics:
  orders: { assignment: [[1, 2]] }
producers:
  checkout: { topic: orders }
timeline:
  - { id: behind, at: 1s, hold: Fetch response, from: broker 1, to: broker 2 }
  - { send: checkout, records: 100, gets: ok }          # acknowledged when broker 2 has left the ISR
  - { id: late, hold: AlterPartition request }
  - { release: behind }
  - wait: held(late) == 1
  - { id: replaced, crash: broker 2 }
  - { lose_data: broker 2, all: true }
  - { hold: Fetch response, from: broker 1, to: broker 2 }
  - wait: fenced(broker 2)
  - { start: broker 2 }
  - wait: fenced(broker 2) == false
  - { release: late }
  - { wait: 10ms }
  - { id: kill, crash: broker 1 }
  - wait: fenced(broker 1)
variants:
  kafka-3-4: {}
  kafka-3-5: { kafka: "3.5" }
expect:
  - unclean_elections(orders-0) == 0
  - kafka-3-4: [lost(checkout) == 100, log_end(orders-0) == 0]
  - kafka-3-5: [lost(checkout) == 0, log_end(orders-0) == 100]
show:
  - ISR while broker 2 is empty: isr(orders-0) at kill
  - records acknowledged: acked(checkout)
  - records in the log after the leader crashes: log_end(orders-0)
  - acknowledged records lost: lost(checkout)
plots: [values]
ask:
  - question: >-
      In Kafka 3.4, a request to add broker 2 to the ISR is delayed while broker 2 restarts with an empty disk. The
      request arrives, and then the leader crashes. What happens?
    until: replaced
    variant: kafka-3-4
    answers:
      - broker 2 is elected, and all records are lost: lost(checkout) == 100
      - the partition waits for the old leader: lost(checkout) == 0
    overlooked: The request names only the broker id, which is the same after a restart.
    next: What does the request contain from Kafka 3.5 on?
    next.answer: >-
      The request contains the broker epoch of each proposed replica (KIP-903). A broker gets a new epoch when it
      restarts and registers again. The KRaft controller therefore rejects the delayed request with INELIGIBLE_REPLICA.
