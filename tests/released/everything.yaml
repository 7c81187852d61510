name: every key that is there
about: |
  Two lines
  of explanation.
kafka: "4.3"
seed: 7
duration: 2min
settle: 30s
cluster:
  brokers: 4
  controllers: 1
  racks: [a, b]
  config: { replica.lag.time.max.ms: 10s, min.insync.replicas: 2, message.max.bytes: 2000000, leader.imbalance.check.interval.seconds: 60, log.flush.interval.messages: 1000 }
  brokers.config: { 2: { num.io.threads: 1 } }
  features: { eligible.leader.replicas.version: 0 }
  network: { latency: "lognormal(0.2ms, p99 2ms)", jitter: 0.1ms, bandwidth: 1Gbit/s, between.racks: +1ms, clients: 0.5ms }
  host: { start: 1.5s..7s, stop: 0.5s, teardown: 60ms, recovery: 50MB/s, page.cache: 1GiB }
  disk: { throughput: 200MB/s, fsync: exp(2ms), writeback: 5s }
topics:
  orders:
    partitions: 6
    replication.factor: 3
    config: { min.insync.replicas: 1, segment.bytes: 1048576 }
    preload: { records: 60, spacing: 0.5s, batch: 16, value.size: 100B, key: sequence(5) }
  fixed: { assignment: [[1, 2, 3], [4, 3, 2]] }
  __consumer_offsets: { assignment: [[1, 2, 3]] }
producers:
  checkout:
    topic: orders
    rate: 2000/s
    on.failure: resend
    burst: 20
    count: 1000
    start: 1s
    stop: 90s
    value.size: "uniform(100B, 1KiB)"
    key.size: 16B
    key: "hot(20%, 100)"
    partition: 3
    timestamps: -1h
    client: java
    rack: a
    bootstrap: [broker 2, broker 3]
    config: { acks: 1, linger.ms: 20ms }
  pair: { topics: [orders, fixed], instances: 2, rate: poisson(10/min) }
  waves: { topic: fixed, rate: "on_off(1000/s, 2s, 3s)", key: "zipf(100, 1.1)", partition: round_robin }
  steps: { topic: fixed, rate: [{ for: 10s, rate: 100/s }, { for: 5s, rate: 100/s..900/s }] }
  full: { topic: fixed, rate: max }
  loops: { topic: fixed, rate: await(4), start: manual, key: constant(K) }
  quiet: { topic: fixed }
consumers:
  billing:
    topics: [orders, fixed]
    members: { 1: { rack: a }, 3: { start: 10s, process: 5ms, config: { max.poll.records: 10 } } }
    process: "lognormal(1ms, p99.9 4ms)"
    process.poll: 2ms
    poll.every: 50ms
    commit: sync.record
    start: 2s
    stop: 80s
    config: { auto.offset.reset: earliest, partition.assignment.strategy: [roundrobin, range] }
  reader: { assign: [orders-0, orders-5], process: manual, config: { enable.auto.commit: false } }
timeline:
  - { id: pause, at: 8s, freeze: followers of orders-0, for: 3s }
  - { id: kill, at: 10s..12s, crash: leader of orders-0, for: 8s }
  - { id: back, after: kill, delay: 1s..2s, start: kill }
  - when: committed_lag(billing) > 100
    lasting: 5s
    note: "it falls behind"
  - { every: 20s from 1min until 5min, power_loss: random follower of orders-1, for: 5s }
  - { id: net, isolate: [controller, rack b], except: clients, for: 1s }
  - { id: cable, cut: broker 1, from: others, direction: out }
  - { id: split, partition: [[broker 1, clients], [broker 2, broker 3]] }
  - { heal: split }
  - { heal: all }
  - { undo: cable }
  - { shutdown: follower 2 of orders-0, gets: ok }
  - { thaw: [coordinator of billing, preferred leader of orders, replicas of fixed-1, random broker, all brokers] }
  - { slow: billing/2, process: 60ms, for: 10s }
  - { sleep: billing, for: 2s..3s }
  - { rate: checkout, to: 5000/s, for: 10s }
  - { join: billing, members: 2, rack: b, config: { session.timeout.ms: 10000 } }
  - { leave: billing/5 }
  - { send: quiet, records: 10, partition: 1, wait: false }
  - { send: pair/2, values: [x, "y, z"], topic: fixed, gets: TimeoutException }
  - wait: isr(orders-0) == [1, 2, 3]
    within: 30s
  - { wait: 1s..2s }
  - expect:
      - leader(orders-0) == 2
      - any:
          - acked(checkout) >= 0
          - [acked(checkout) == 1, "failed(checkout) == 0"]
  - { id: worse, degrade: [broker 1, clients], to: others, latency: +50ms, jitter: 5ms, loss: 5%, bandwidth: 10Mbit/s, direction: in }
  - { id: kept, hold: Fetch request, from: followers of orders-0, to: broker 1, count: 2 }
  - { drop: AlterPartition response, to: random broker, for: 1s }
  - { release: kept }
  - { send: quiet, batches: [[[k0, v0], [k1, v1, -5s]], [[k0, null, 3s]]], topic: orders, partition: 2, wait: false }
  - { resend: quiet, records: [0, 1], gets: ok }
  - { flush: [quiet, pair] }
  - { poll: reader, timeout: 5s, gets: ok }
  - { commit: reader/1, offsets: { orders-0: 20 } }
  - { commit: billing, async: true, gets: CommitFailedException }
  - { seek: reader, to: timestamp -1h, partitions: [orders-0] }
  - { seek: reader/1, offsets: { orders-5: 7 } }
  - { start: kill, config: { num.io.threads: 1 } }
  - { restart: checkout, down: 1s, config: { acks: all, linger.ms: 0 } }
expect:
  - unavailable(orders-0) < 12s
  - 'isr(orders-0) == [1, 2]'
