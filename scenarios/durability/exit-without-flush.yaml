# send() has returned for every record, and my program exits. Are the records stored?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: flush, close, send is asynchronous, messages lost on exit, producer sends nothing, producer shutdown
# keywords: record accumulator, unsent records, short-lived producer
name: send() only buffers a record; flush() and close() wait until it is acknowledged
about: |
  Not necessarily. send() is asynchronous: it adds the record to the producer's buffer, and a background thread sends it
  in a batch, here after linger.ms=100. If the process exits before that, the buffered records are lost (here 50), and
  no exception is thrown. flush() blocks until every record sent so far is acknowledged or has failed. close() does the
  same, so call it before the program exits.
start: warm
topics: { orders: {} }
producers:
  exits: { topic: orders, config: { linger.ms: 100 } }
  flushes: { topic: orders, config: { linger.ms: 100 } }
  closes: { topic: orders, config: { linger.ms: 100 } }
timeline:
  - { at: 6s, send: [exits, flushes, closes], records: 50, wait: false }
  - { at: 6.001s, flush: flushes }
  - { id: end, at: 6.002s, crash: exits }
  - { at: 6.002s, shutdown: closes }
  - { at: 8s, crash: flushes }
expect:
  - lost_unacked(exits) == 50
  - lost_unacked(flushes) == 0
  - lost_unacked(closes) == 0
show:
  - records never stored, exit without flush() or close(): lost_unacked(exits)
  - records never stored, exit after flush(): lost_unacked(flushes)
  - records never stored, exit after close(): lost_unacked(closes)
ask:
  - question: >-
      A program calls send() for 50 records, and every call returns. It then exits immediately without close(). How many
      of these records are stored?
    until: end
    answers:
      - all 50 records: lost_unacked(exits) == 0
      - no records: lost_unacked(exits) == 50
      - all but the last record: lost_unacked(exits) == 1
    overlooked: send() returns as soon as the record is in the producer's buffer.
    next: How can a program find out whether a record was stored?
    next.answer: >-
      The program can pass a callback to send() or call get() on the returned Future. Both report either the partition
      and offset or an exception. flush() waits for all results, but the program must still check them for errors.
plots: [values]
