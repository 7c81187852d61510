# After abortTransaction(), does the consumer receive the input records of that transaction again?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: abortTransaction, consumer position after abort, seek to committed offset, rewind consumer, rollback
# keywords: KAFKA-17582, sendOffsetsToTransaction, input skipped after abort
name: Aborting a transaction discards its offsets but does not rewind the consumer
about: |
  No. The abort discards the offsets that were added to the transaction, but it does not change the consumer's in-memory
  position. The next poll() continues after the records that were already returned (KAFKA-17582, all releases). The next
  committed transaction then moves the committed offset past them, so they are lost without an error. After an abort,
  seek() the consumer back to its committed offsets.
topics:
  in: { assignment: [[1, 2, 3]] }
  out: { assignment: [[1, 2, 3]] }
producers:
  source: { topic: in, config: { linger.ms: 0 } }
  app: { topic: out, config: { transactional.id: app, linger.ms: 0 } }
consumers:
  biller: { topics: [in], process: manual, commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { send: source, values: [a], gets: ok }
  - { poll: biller/1, timeout: 10s }
  - { begin: app }
  - { send: app, values: [of-a], gets: ok }
  - { send_offsets: app, group: biller/1, gets: ok }
  - { abort: app, gets: ok }
  - { id: then, seek: biller/1, to: 1 }          # no effect: the position is already 1
  - { send: source, values: [b], gets: ok }
  - { poll: biller/1, timeout: 10s }
  - { begin: app }
  - { send: app, values: [the-rest], gets: ok }
  - { send_offsets: app, group: biller/1, gets: ok }
  - { commit: app, gets: ok }
  - { wait: 1s }
variants:
  goes-on: {}
  seeks-back: { timeline.then.to: 0 }
expect:
  - goes-on: read(biller) == [a, b]              # the output for a is aborted, and a is not redelivered
  - seeks-back: read(biller) == [a, a, b]
  - committed(biller, in-0) == 2
  - log_end(out-0) == 4
ask:
  - question: >-
      An application reads record a, writes a result, aborts the transaction and polls again. Which records does it
      receive in total?
    variant: goes-on
    answers:
      - a, then b: read(biller) == [a, b]
      - a, then a again, then b: read(biller) == [a, a, b]
    overlooked: The abort discards the offsets in the transaction. It does not reset the consumer's position.
    next: What should the application do after an abort?
    next.answer: >-
      The application should seek() each assigned partition back to its committed offset, or to its starting offset if
      there is no commit. The next poll() then returns the input of the aborted transaction again.
show:
  - committed offset after the transaction for a aborts: committed(biller, in-0) at then
  - position after the abort: position(biller/1, in-0) at then
  - records polled (the output for a is lost unless a is polled again): read(biller)
plots: [values]
