# A service builds in-memory state from a topic of events. Where must it start reading after a restart?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: event sourcing, rebuild state, materialized view, in-memory state, CQRS, projection, replay events
# keywords: event store, local cache, source of truth
name: An in-memory view must be rebuilt from the first event after a restart
about: |
  It must start at the first event. In event sourcing the topic is the source of truth, and the view is derived from it.
  After a crash the memory is empty, and the view is usable again only when the service has replayed the whole topic. A
  service that commits offsets resumes after them with an empty view. Every balance is then wrong, and no error is
  reported. So do not commit offsets for an in-memory view. For a view in a database, store the offsets in that database
  (see sink-with-its-own-offsets). The topic must keep all events (retention.ms=-1).
duration: 30s
topics:
  events: { assignment: [[1, 2, 3]], preload: { records: 5000, key: sequence(100), spacing: 1s }, config: { retention.ms: -1 } }
producers:
  bank: { topic: events, rate: 50/s, count: 1000, key: sequence(100) }
consumers:
  balances: { topics: [events], config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 } }
timeline:
  - { id: dies, at: 15s, crash: balances, for: 1s }
variants:
  begins-anew: { consumers.balances.commit: none }
  goes-on: { consumers.balances.commit: sync }
expect:
  - begins-anew: delivered(balances) == 6000 after dies
  - goes-on: delivered(balances) < 1000 after dies
  - delivered(balances) between 5700 and 5800 at dies
show:
  - events in the rebuilt view: delivered(balances) after dies
  - events in the topic: log_end(events-0)
plots: [values]
ask:
  - question: >-
      A service builds in-memory balances from a topic of 6,000 events and commits its offsets as usual. It crashes
      after about 5,750 events and restarts. Which events do the new balances include?
    until: dies
    variant: goes-on
    answers:
      - all events from the log start: delivered(balances) == 6000 after dies
      - only events after the last commit: delivered(balances) between 1 and 999 after dies
      - no events until the offsets are reset: delivered(balances) == 0 after dies
    overlooked: A committed offset assumes that the results are stored. In-memory state is lost in a crash.
    next: A full replay takes longer every year. What can you do?
    next.answer: >-
      Save a snapshot of the state regularly, together with the offsets that it covers. After a restart, load the
      snapshot and replay only the later events. Do not compact the event topic, because the balances need every event.
