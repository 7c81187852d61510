name: every verb, with every parameter
duration: 10s
topics: { orders: { partitions: 2 } }
producers: { checkout: { topic: orders } }
consumers: { billing: { topics: [orders] } }
timeline:
  - { id: kept, hold: Fetch request, from: broker 1, count: 1 }
  - { id: kill, crash: broker 1 }
  - { crash: broker 1, for: 1s }
  - { power_loss: leader of orders-0, for: 1s }
  - { shutdown: broker 2, for: 1s }
  - { start: kill, config: { num.io.threads: 1 } }
  - { restart: all brokers, down: 1s, config: { num.io.threads: 1 }, one_by_one: true, between: 10s, next.when: "under_replicated() == 0" }
  - { freeze: broker 1, for: 1s }
  - { thaw: broker 1 }
  - { isolate: broker 1, except: clients, for: 1s }
  - { cut: broker 1, from: others, direction: in, for: 1s }
  - { partition: [[broker 1], [broker 2]], for: 1s }
  - { degrade: broker 1, to: broker 2, latency: +50ms, jitter: 1ms, loss: 5%, bandwidth: 10Mbit/s, direction: out, for: 1s }
  - { hold: AlterPartition response, from: broker 1, to: broker 2, count: 1, for: 1s }
  - { release: kept }
  - { drop: Fetch request, from: broker 1, to: broker 2, count: 1, for: 1s }
  - { heal: all }
  - { undo: kill }
  - { slow_disk: broker 1, by: 10x, fsync: +200ms, dir: 1, for: 1s }
  - { fill_disk: broker 1, dir: orders-0, for: 1s }
  - { fail_disk: broker 1, for: 1s }
  - { lose_data: broker 1, partitions: [orders-0], to: 10, marker: clean }
  - { lose_data: broker 1, all: true }
  - { clock: broker 1, by: +5s, for: 1s }
  - { clock: broker 1, drift: 100ppm }
  - { slow: billing, process: 60ms, for: 1s }
  - { sleep: billing/1, for: 1s }
  - { rate: checkout, to: 5/s, for: 1s }
  - { join: billing, members: 2, process: 1ms, commit: sync, config: { max.poll.records: 1 } }
  - { leave: billing/1 }
  - { send: checkout, records: 10, topic: orders, partition: 1, wait: false, gets: ok }
  - { send: checkout, values: [a, b] }
  - { send: checkout, batches: [[[k0, v0], [k1, v1, -5s]], [[k0, null, 5s]]] }
  - { resend: checkout, records: [0], gets: ok }
  - { flush: checkout, gets: ok }
  - { poll: billing/1, timeout: 1s, gets: ok }
  - { commit: billing/1, async: true, offsets: { orders-0: 20 }, gets: ok }
  - { seek: billing/1, to: 20, gets: ok }
  - { seek: billing/1, to: beginning, partitions: [orders-0] }
  - { seek: billing/1, to: end }
  - { seek: billing/1, to: timestamp -1h }
  - { create_topic: later, partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 }, gets: ok }
  - { add_partitions: orders, to: 6, gets: ok }
  - { alter_config: orders, set: { min.insync.replicas: 1 }, gets: ok }
  - { elect: orders-0, type: unclean, gets: ok }
  - { wait: "committed_lag(billing) == 0", within: 1s }
  - { wait: 1s }
  - { expect: ["committed_lag(billing) == 0"] }
  - { note: a line }
