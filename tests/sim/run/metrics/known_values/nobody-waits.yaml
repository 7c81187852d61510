name: a record is refused, or fails, and the next one comes much later
duration: 100s
settle: 0s
topics: { t: { assignment: [[1]] }, u: { assignment: [[2]] } }
producers:
  refused: { topic: t }
  failed: { topic: u, config: { delivery.timeout.ms: 10000, request.timeout.ms: 5000 } }
timeline:
  - { at: 2s, send: refused, values: [a] }
  - { at: 2s, send: failed, values: [a] }
  - { at: 5s, clock: refused, by: +2h, for: 2s }
  - { at: 6s, send: refused, values: [b] }
  - { at: 10s, crash: broker 2, for: 50s }
  - { at: 15s, send: failed, values: [b], wait: false }       # fails at 25 s
  - { at: 60s, send: refused, values: [c] }
  - { wait: alive(broker 2) }
  - { expect: fenced(broker 2) }
  - { send: failed, values: [c], wait: false }                # waits until the broker is unfenced
expect:
  - failed(refused) == 1
  - gap(refused) < 1s
  - unavailable(t-0) < 1s
  - failed(failed) == 1
  - acked(failed) == 2
  - gap(failed) between 9.9s and 10.1s
  - unavailable(u-0) between 9.9s and 10.1s
