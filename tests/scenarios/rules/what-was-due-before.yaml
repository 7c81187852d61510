# Records that are due when something happens to their producer are sent before it: at a new rate, a flush(), a clock
# that is set, though nothing made them leave until then.
name: what was due before comes before
duration: 1s
topics: { t-rates: {}, t-flushed: {}, t-dated: {}, t-again: {}, t-still: {} }
producers:
  rates: { topic: t-rates, rate: 1000/s, config: { linger.ms: 100 } }
  flushed: { topic: t-flushed, rate: 1000/s, config: { linger.ms: 100 } }
  dated: { topic: t-dated, rate: 1000/s, config: { linger.ms: 100 } }
  again: { topic: t-again, rate: 1000/s, config: { linger.ms: 100 } }
  still: { topic: t-still, rate: 1000/s, config: { linger.ms: 100 } }
timeline:
  - { every: 50ms from 50ms until 950ms, rate: rates, to: 1000/s }
  - { at: 550ms, flush: flushed }
  - { at: 550ms, clock: dated, by: 1h }
  - { at: 550ms, resend: again, records: [540] }
  - { at: 500ms, freeze: still, for: 100ms }
  - { at: 550ms, rate: still, to: 1000/s }
expect:
  - sent(rates) == 1000
  - sent(flushed) == 1000
  - offset_at(t-dated-0, 540ms) == 540
  - duplicated(again) == 1
  - sent(still) == 1000
