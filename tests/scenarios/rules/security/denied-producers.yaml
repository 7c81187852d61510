name: a denied topic fails only its own records, and an allowed principal keeps its access
cluster: { config: { allow.everyone.if.no.acl.found: true } }
topics: { t: { assignment: [[1]] }, u: { assignment: [[1]] } }
producers:
  java: { topics: [t, u], config: { linger.ms: 50 } }
  native: { topic: t, client: librdkafka }
  idempotent: { topic: t, client: librdkafka, config: { enable.idempotence: true } }
  new-native: { topic: t, client: librdkafka, start: manual }
  owner: { topic: t, principal: "User:alice" }
timeline:
  - { send: [java, native, idempotent], topic: t, records: 1, gets: ok }
  - { send: java, topic: u, records: 1, gets: ok }
  - { id: only-alice, acl: topic t, principal: alice, allow: [write] }
  - { send: java, topic: t, records: 1, wait: false }
  - { send: java, topic: u, records: 1, gets: ok }
  - { send: native, records: 1, gets: TOPIC_AUTHORIZATION_FAILED }
  - { send: idempotent, records: 1, gets: TOPIC_AUTHORIZATION_FAILED }
  - { start: new-native }
  - { send: new-native, records: 1, gets: TOPIC_AUTHORIZATION_FAILED }
  - { send: owner, records: 1, gets: ok }
  - { undo: only-alice }
  - { wait: 3s }
  - { send: [java, native, idempotent, new-native], topic: t, records: 1, gets: ok }
expect:
  - exceptions(java, TopicAuthorizationException) == 1
  - log_end(t-0) == 8
  - log_end(u-0) == 2
