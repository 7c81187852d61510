# How do I secure a cluster?
# yaml-language-server: $schema=../scenario.schema.json
name: Security
about: >-
  The broker checks the ACLs for every request. The producer does not retry this error.
step:
  idea: >-
    By default, Kafka accepts every client and sends plain text. TLS encrypts the connections. SASL or client
    certificates prove who a client is. An access control list (ACL) says which user may read or write which topic, and
    a quota limits the throughput of a user.
  interview: >-
    I use TLS for encryption, SASL or client certificates for authentication, and ACLs with the least privileges for
    authorization. Quotas protect the cluster from one noisy client. TLS costs CPU time and prevents zero copy. Kafka
    does not encrypt its disks itself.
  try: with an ACL that denies only reading
  tried: >-
    The shop may still write, so c is stored.
ask:
  - question: >-
      An ACL now denies the shop write access to orders. The shop is already connected and sends c. What happens?
    until: now
    variant: original
    answers:
      - c is stored, because the connection is old: values(orders-0) == [a, b, c]
      - c fails at once: exceptions(shop, TopicAuthorizationException) == 1
variants:
  original: {}
  changed:
    timeline.now.deny: [read]
expect:
  - original:
      - exceptions(shop, TopicAuthorizationException) == 1
      - latency(shop, max) < 1s
      - retries(shop) == 0
  - changed:
      - values(orders-0) == [a, b, c]
settle: 0s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, acl: topic orders, principal: shop, deny: [write] }
  - wait: 1s
  - { send: shop, values: [c] }
  - wait: 1s
