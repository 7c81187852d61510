# A transactional service sends an email for each invoice. How do I keep customers from getting two?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: side effects in a transactional pipeline, send email once, notification service, duplicate email
# keywords: idempotency key, external API call, downstream consumer, exactly-once side effect
name: Send emails from committed invoices, because a transaction cannot roll them back
about: |
  Send the emails outside the transaction, with an idempotency key. This pipeline reads orders, sends an email and
  writes an invoice for each, in Kafka transactions. It crashes in the third transaction. The invoices of that
  transaction are aborted and written again, so each is committed once. The emails cannot be rolled back and are sent
  twice. A separate read_committed consumer of the invoices avoids this. It passes the invoice ID as the idempotency
  key, and the mail service drops emails that it has already sent.
duration: 90s
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 60 } }
  invoices: { assignment: [[2, 3, 1]] }
pipelines:
  biller:
    from: [orders]
    to: invoices
    delivery: transactional
    transaction: { every: 10 records }
    process: 50ms  # the time to send the email
    consumer.config: { max.poll.records: 10, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 0 }
consumers:
  mailer: { topics: [invoices], process: 50ms, commit: sync, deduplicate: id, config: { isolation.level: read_committed, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 } }
timeline:
  - wait: processed(biller-group) == 25
  - { id: dies, crash: biller, for: 2s }
  - wait: processed(mailer) == 35
  - { crash: mailer, for: 2s }
expect:
  - effects(biller, once) == 60
  - effects(biller, twice) == 0
  - effects(biller, missing) == 0
  - processed_again(biller-group) between 5 and 10  # emails that were sent twice
  - processed(mailer) == 60
  - processed_again(mailer) == 0
show:
  - emails sent inside the transaction: processed(biller-group)
  - emails sent from committed invoices: processed(mailer)
  - committed invoices: effects(biller, once)
plots:
  - Emails sent twice, inside the transaction: processed_again(biller-group)
  - Emails sent twice, from committed invoices: processed_again(mailer)
ask:
  - question: >-
      A service reads orders, sends an email and writes an invoice for each, in Kafka transactions of ten orders. It
      crashes in the middle of a transaction and restarts. What do the customers get?
    until: dies
    answers:
      - one invoice and one email each:
          - processed_again(biller-group) == 0
          - effects(biller, once) == 60
      - one invoice each, but some get two emails:
          - processed_again(biller-group) between 5 and 10
          - effects(biller, once) == 60
      - some get two invoices and two emails:
          - processed_again(biller-group) between 5 and 10
          - effects(biller, twice) > 0
    overlooked: An abort rolls back only writes to Kafka, not external side effects.
    next: Where would you send the emails instead?
    next.answer: >-
      Send them from a separate read_committed consumer of the invoices, which never sees aborted invoices. That
      consumer can also crash and repeat a record. It therefore passes the invoice ID to the mail service as an
      idempotency key.
