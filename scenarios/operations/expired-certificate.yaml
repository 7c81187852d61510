# What happens when the TLS certificate of a broker expires?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: TLS, SSL, certificate expiry, keystore, handshake, SslAuthenticationException, security, inter-broker
name: An expired certificate breaks only new connections, also those between brokers
about: |
  A certificate is checked in the TLS handshake, so open connections keep working. The certificate of the leader,
  broker 1, expires at 5 s, and the running producer notices nothing. A producer that starts at 10 s gets
  SslAuthenticationException. At 20 s a follower restarts and cannot connect to the leader. The ISR stays below
  min.insync.replicas, and the leader rejects writes with NOT_ENOUGH_REPLICAS. They resume when the certificate is
  renewed at 45 s, which needs no restart.
start: warm
duration: 55s
cluster: { config: { security.inter.broker.protocol: SSL } }
topics:
  orders: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 20/s, config: { security.protocol: SSL } }
  new-instance:
    topic: orders
    rate: 1/s
    start: 10s
    count: 3
    bootstrap: [broker 1]
    config: { security.protocol: SSL }
timeline:
  - { id: expiry, at: 5s, expire: certificate of broker 1, for: 40s }
  - { at: 19s, expect: [gap(checkout) < 1s, count(isr(orders-0)) == 2] }
  - { id: restart, at: 20s, restart: broker 2 }
  - { at: 44s, expect: count(isr(orders-0)) == 1 }
expect:
  - exceptions(new-instance, SslAuthenticationException) == 3
  - gap(checkout) between 20s and 28s
  - failed(checkout) == 0
  - count(isr(orders-0)) == 2
plots: [latency]
labels: { checkout: connected producer, new-instance: new producer }
ask:
  - question: The leader's certificate expires at 5 s, and its follower restarts at 20 s. When does the ISR shrink?
    until: expiry
    answers:
      - as soon as the certificate expires: elapsed(expiry, count(isr(orders-0)) == 1) < 10s
      - at the restart, and it recovers within seconds: gap(checkout) < 15s
      - at the restart, and it recovers only with a new certificate: gap(checkout) > 20s
    overlooked: The follower's old connection was never checked again. Its new connection needs a TLS handshake.
    next: Which alert warns of this before the certificate expires?
    next.answer: >-
      You need an alert on the expiry date of the certificate. Strimzi's rule CertificateExpiration fires when less than
      30 days remain. Alerts on replication or client errors fire only after connections have started to fail.
