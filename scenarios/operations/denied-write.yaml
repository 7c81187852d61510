# What does a producer see when an ACL denies its writes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ACL, authorization, TopicAuthorizationException, principal, permission, access denied, security, acks=0
name: A denied write fails at once with acks=all, and is lost without an error with acks=0
about: |
  A broker checks its ACLs for every request, so a new ACL also affects open connections. Here an ACL denies the
  principal shop to write to orders for 5 s. With acks=all, the 500 records of that time fail with
  TopicAuthorizationException and are not retried. The same producer works again when the ACL is deleted. With acks=0
  the broker has no response in which it could report the error. It discards the records and closes the connection,
  and the producer reports the records as sent.
start: warm
duration: 15s
topics:
  orders: { partitions: 1 }
producers:
  checkout: { topic: orders, rate: 100/s, principal: shop }
  warehouse: { topic: orders, rate: 10/s }
timeline:
  - { id: deny, at: 5s, acl: topic orders, principal: shop, deny: [write], for: 5s }
variants:
  acks-all: {}
  acks-0: { producers.checkout.config: { acks: 0, enable.idempotence: false } }
expect:
  - failed(warehouse) == 0
  - acks-all: exceptions(checkout, TopicAuthorizationException) between 495 and 505
  - acks-all: lost(checkout) == 0
  - acks-0: [failed(checkout) == 0, lost(checkout) between 470 and 505]
plots: [failed, lost]
labels: { checkout: denied producer, warehouse: other producer }
ask:
  - question: An ACL denies a producer with acks=0 to write for 5 s. What happens to its records?
    until: deny
    variant: acks-0
    answers:
      - they fail with TopicAuthorizationException: exceptions(checkout, TopicAuthorizationException) > 0
      - the producer retries them until the ACL is deleted: lost(checkout) == 0
      - they are lost, and the producer reports no error: lost(checkout) > 400
    overlooked: With acks=0 a broker sends no response. It can only close the connection.
    next: What does the producer see with acks=all?
    next.answer: >-
      Each record of those 5 s fails with TopicAuthorizationException, and the producer does not retry it. The
      application can therefore handle the failure. The same producer works again when the ACL is deleted.
