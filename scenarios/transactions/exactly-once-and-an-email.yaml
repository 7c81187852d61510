# Processing is exactly-once, so why did a customer get the same email twice?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: exactly-once limits, side effects, external system, duplicate email, REST call in a transaction
# keywords: idempotency key, scope of exactly-once, payment charged twice
name: Exactly-once covers the invoice in Kafka but not the email
about: |
  A transaction covers only writes to Kafka: here the invoice and the order's offset. An email, an API call or a
  database row is not part of it. The application crashes after the email and before the commit. After the restart it
  receives the order again, sends a second email and commits one invoice. Make external side effects idempotent, with a
  key that the receiver checks.
start: warm
topics:
  orders: { assignment: [[1, 2, 3]] }
  invoices: { assignment: [[2, 3, 1]] }
producers:
  customer: { topic: orders, config: { linger.ms: 0 } }
  app: { topic: invoices, config: { transactional.id: app, linger.ms: 0 } }
consumers:
  biller: { topics: [orders], process: manual, commit: none, config: { auto.offset.reset: earliest } }
  books: { assign: [invoices-0], config: { isolation.level: read_committed } }
timeline:
  - { send: customer, values: [order], gets: ok }
  - { poll: biller/1, timeout: 10s }
  - note: the application sends the first email
  - { begin: app }
  - { send: app, values: [invoice], gets: ok }
  - { send_offsets: app, group: biller/1, gets: ok }
  - { crash: [app, biller/1] }
  - { start: [app, biller/1] }
  - { poll: biller/1, timeout: 60s }
  - note: the application sends the second email
  - { begin: app }
  - { send: app, values: [invoice], gets: ok }
  - { send_offsets: app, group: biller/1, gets: ok }
  - { commit: app, gets: ok }
  - wait: delivered(books) == 1
expect:
  - read(biller) == [order, order]  # one email per delivery
  - read(books) == [invoice]
  - committed(biller, orders-0) == 1
show:
  - orders placed: acked(customer)
  - emails sent, before and after a crash: delivered(biller)
  - invoices committed: delivered(books)
ask:
  - question: >-
      An application sends an email for an order, writes an invoice and crashes before it commits the transaction. Then
      it restarts. What is the result?
    answers:
      - two emails and one invoice:
          - delivered(biller) == 2
          - delivered(books) == 1
      - two emails and two invoices:
          - delivered(biller) == 2
          - delivered(books) == 2
      - one email and one invoice:
          - delivered(biller) == 1
          - delivered(books) == 1
    overlooked: A transaction covers only writes to Kafka. An email is not part of it.
    next: How do you prevent the second email?
    next.answer: >-
      Pass an idempotency key, such as the order ID, to the mail service, which must drop requests with a key that it
      has already seen. Kafka alone cannot prevent the second email. Sending after the commit risks no email instead.
plots: [values]
