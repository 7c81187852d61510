name: the end of the traffic does not fail the records of a transaction that hangs
duration: 3s
topics: { t: {} }
producers:
  p:
    topic: t
    rate: 10/s
    transaction: { every: 10 records, hang: 100% }
    config: { transactional.id: p, linger.ms: 5000 }   # the batch is still open at the end of the traffic
variants:
  java: {}
  slow-network: { cluster.network.latency: 30ms }      # the run must wait for the markers
  librdkafka-retries: { producers.p.client: librdkafka, timeline: [{ at: 500ms, crash: leader of t-0 }] }
expect:
  - exceptions(p) == 0
  - in_log(p) == 10
  - open_transactions(t-0) == 0
