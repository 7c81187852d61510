# Does a client stop working when its password is revoked?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: SASL, SCRAM, authentication, password rotation, credential, SaslAuthenticationException, security
# keywords: re-authentication, connections.max.reauth.ms, KIP-368
name: A revoked credential keeps working until the client has to connect again
about: |
  A broker checks a credential only when a client connects. Here the credential is revoked at 5 s, and the producer
  keeps writing. The broker restarts at 30 s and is back at 40 s, but it rejects the producer's new connection. Calls of
  send() then fail with SaslAuthenticationException, and the queued records fail with TimeoutException. The same
  producer works again when the credential is restored at 50 s. With connections.max.reauth.ms = 10 s, the producer must
  authenticate again about every 9 s, so the revocation takes effect within that time.
start: warm
duration: 60s
cluster: { brokers: 1 }
topics:
  orders: { partitions: 1 }
producers:
  checkout:
    topic: orders
    rate: 10/s
    config: { security.protocol: SASL_SSL, request.timeout.ms: 5000, delivery.timeout.ms: 15000 }
timeline:
  - { id: revoke, at: 5s, expire: credential of checkout, for: 45s }
  - { id: restart, at: 30s, restart: broker 1 }
variants:
  default: {}
  reauthentication: { cluster.config.connections.max.reauth.ms: 10000 }
expect:
  - exceptions(checkout, TimeoutException) > 0
  - exceptions(checkout, SaslAuthenticationException) > 0
  - lost(checkout) == 0
  - default: elapsed(revoke, failed(checkout) > 0) > 25s
  - reauthentication: elapsed(revoke, failed(checkout) > 0) < 15s
plots: [latency]
ask:
  - question: A running producer's credential is revoked at 5 s, and its broker restarts at 30 s. When do sends fail?
    until: revoke
    variant: default
    answers:
      - within seconds of the revocation: elapsed(revoke, failed(checkout) > 0) < 20s
      - only after the restart: elapsed(revoke, failed(checkout) > 0) > 25s
      - never: failed(checkout) == 0
    overlooked: A broker authenticates a connection once. It does not check the credential for each request.
    next: Which broker setting limits the time for which a revoked credential works?
    next.answer: >-
      connections.max.reauth.ms limits it. SASL clients must authenticate again within that time, or the broker closes
      the connection. The default is 0, which means that an open connection is never checked again.
