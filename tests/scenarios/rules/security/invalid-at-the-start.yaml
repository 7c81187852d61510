name: clients that start with an invalid credential or certificate get an exception from each call
topics: { t: { partitions: 1 } }
producers:
  plain: { topic: t, start: 1s, config: { security.protocol: SASL_SSL, enable.idempotence: false } }
  idempotent: { topic: t, start: 1s, config: { security.protocol: SASL_SSL } }
  mutual: { topic: t, start: 1s, config: { security.protocol: SSL, enable.idempotence: false } }
  native: { topic: t, start: 1s, client: librdkafka, config: { security.protocol: SASL_SSL, message.timeout.ms: 3000 } }
consumers:
  classic: { topics: [t], start: 1s, config: { security.protocol: SASL_SSL } }
  next: { topics: [t], start: 1s, config: { security.protocol: SASL_SSL, group.protocol: consumer } }
  jobs: { topics: [t], start: 1s, share: true, config: { security.protocol: SASL_SSL } }
  retrying: { topics: [t], start: 1s, on.error: retry, config: { security.protocol: SSL, auto.offset.reset: earliest } }
timeline:
  - { at: 0s, expire: credential of plain, for: 20s }
  - { expire: credential of idempotent, for: 20s }
  - { expire: credential of native, for: 20s }
  - { expire: credential of classic }
  - { expire: credential of next }
  - { expire: credential of jobs }
  - { expire: certificate of mutual, for: 20s }
  - { expire: certificate of retrying, for: 20s }
  - { at: 2s, send: plain, records: 1, gets: SaslAuthenticationException }
  - { send: plain, records: 1, gets: SaslAuthenticationException }
  - { send: idempotent, records: 1, gets: SaslAuthenticationException }
  - { send: mutual, records: 1, gets: SslAuthenticationException }
  - { send: native, records: 1, gets: _MSG_TIMED_OUT }
  - { at: 25s, send: [plain, mutual, native], records: 1, gets: ok }
  - { send: idempotent, records: 1, gets: TimeoutException }   # it has dropped its InitProducerId request
expect:
  - exceptions(classic, SaslAuthenticationException) == 1
  - exceptions(next, SaslAuthenticationException) == 1
  - exceptions(jobs, SaslAuthenticationException) == 1
  - exceptions(retrying, SslAuthenticationException) > 10
  - processed(retrying) == 3
