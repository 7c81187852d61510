// The contract with those who write scenarios: every measured name and every verb that is modelled is accepted.
#include "sim/run/expect/condition.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::accepted_names_test {
namespace {

constexpr const char* kWorld = R"(name: contract
duration: 10s
topics: { orders: { partitions: 2 }, bills: {} }
queues: { jobs: {} }
producers:
  checkout: { topic: orders }
  shop: { topic: orders, config: { transactional.id: shop, security.protocol: SSL } }
  store: { queue: jobs, rate: 1/s }
consumers: { billing: { topics: [orders] }, work: { queue: jobs }, pool: { topics: [orders], share: true, process: manual } }
pipelines: { biller: { from: [orders], to: bills, instances: 2 } }
monitoring: { alerts: { OfflinePartitions: strimzi } }
timeline:
  - { id: kept, hold: Fetch request, from: broker 1, count: 1 }
  - { id: kill, crash: broker 1 }
)";

// Every measured name, by what it is asked of.
const std::vector<std::string> kLines = {
    // records
    "sent(checkout) == 0", "acked(orders) == 0", "failed(orders-0) == 0", "failed_in_log() == 0",
    "indeterminate(checkout, orders-1) == 0", "in_log(checkout) == 0", "lost() == 0", "lost_unacked(checkout) == 0",
    "removed(orders) == 0", "duplicated(checkout) == 0", "reordered(checkout) == 0", "reordered(checkout, key) == 0",
    "split_keys(checkout) == 0", "not_taken(checkout) == 0", "throughput(checkout) > 100/s", "overdue(checkout) < 1s",
    // producers
    "errors(checkout) == 0", "errors(checkout, NOT_ENOUGH_REPLICAS) == 0", "errors(billing) == 0",
    "errors(billing/1, UNKNOWN_MEMBER_ID) == 0", "errors(broker 1, DUPLICATE_BROKER_REGISTRATION) == 0",
    "exceptions(checkout, TimeoutException) == 0", "exceptions(billing/1) == 0", "retries(checkout) == 0",
    "at_risk(checkout) >= 0", "schema_version(checkout) == 1", "latest_schema(orders) == 1",
    "unreadable_offset(billing, orders-0) == 1", "batches(checkout) == 0", "batch_records(checkout, mean) == 1",
    "batch_bytes(checkout, p50) == 1", "compression_ratio(checkout) < 50%", "produced_bytes(checkout) > 1KB",
    "batch_splits(checkout) == 0", "recompressed(checkout) == 0", "cpu(checkout) < 1s", "cpu(billing) < 1s",
    "compression_cpu(broker 1) < 1s", "error_headers(orders-0) == []", "runs(checkout, mode) == 1",
    "partition_share(checkout, orders-0) == 1", "partition_of(checkout, k0) == 1", "throttled(checkout, max) < 1s",
    "throttled(billing, mean) < 1s", "latency(checkout, throttled, max) < 1s", "producer_epoch(checkout) == 0",
    "blocked(checkout, max) < 1s", "latency(checkout, p99) < 1s", "end_to_end(billing, p999) < 1s",
    "gap(checkout) < 1s", "partition_gap(checkout) < 1s", "partition_gap(billing) < 1s", "before_start(billing) == 0",
    "deleted_before_start(billing) == 0", "aborted_skipped(billing) == 0", "gap(checkout, orders-0) < 1s",
    "gap(billing) < 1s", "gap(billing, orders-1) < 1s", "unavailable(orders-0) < 1s", "unavailable(orders) < 1s",
    // share groups
    "acquired(pool) == 0", "archived(pool, orders-0) == 0", "start_offset(pool, orders-0) == 0",
    "deliveries(pool, k0) == 0", "delivered(pool/1) == 0", "committed_lag(pool) == 0",
    // groups
    "redelivered(billing) == 0", "bytes_between_racks(billing) == 0B", "skipped(billing) == 0", "unread(billing) == 0",
    "out_of_order(billing) == 0", "out_of_order(billing, key) == 0", "out_of_order(billing, producer) == 0",
    "produce_mb_per_s() > 0", "fetch_mb_per_s() > 0", "read_from_cache() > 0", "read_from_disk(broker 1) == 0",
    "network_threads_busy(broker 1) < 50%", "io_threads_busy(broker 1) < 50%", "disk_busy(broker 1) < 50%",
    "link_busy(broker 1) < 50%", "bottleneck() == none", "throughput(billing) > 100/s", "committed_lag(billing) == 0",
    "failures(billing) == 0", "retried(billing, orders-0) == 0", "sent_on(billing) == 0", "dead_lettered(billing) == 0",
    "dead_lettered_again(billing) == 0", "given_up(billing) == 0", "processed_again(billing) == 0",
    "processed_out_of_order(billing) == 0", "deduplicated(billing) == 0", "never_processed(billing) == 0",
    "missed(billing) == 0", "in_hand(billing) == 0", "committed_lag(billing, orders-0) == 0",
    "position_lag(billing) == 0",
    "committed_time_lag(billing) == 0s", "records_lag(billing/1, orders-0) == 0",
    "current_lag(billing/1, orders-0) == 0",
    "committed(billing, orders-0) == 0", "position(billing/1, orders-0) == 0", "first_offset(billing/1, orders-0) == 0",
    "table(billing, k0) == none", "read(billing) == []", "reads_from(billing/1, orders-0) == 1",
    "offset_at(orders-0, 401ms) == none", "state(billing) == Stable", "generation(billing) == 1",
    "assignment_epoch(billing) == 1", "group_type(billing) == classic", "assignor(billing) == range",
    "classic_members(billing) == 1", "count(target_assignment(billing/1)) > 0", "group_epoch(billing) == 1",
    "members(billing) == 1", "member_epoch(billing/1) == 1",
    "assignment(billing) == [[orders-0, orders-1]]", "assignment(billing/1) == [orders-0, orders-1]",
    "owner(billing, orders-0) == billing/1", "owners(billing) == [billing/1, none]",
    "callbacks(billing/1, revoked) == 0", "callbacks(billing/1, assigned) == 1", "callbacks(billing/1, lost) == 0",
    "rebalances(billing) == 0", "reason(billing, 2) == join", "moved(billing, 2) == 0", "rebalance_pause(billing) < 1s",
    "first_delivery(billing, max) < 1s", "time_to_processed(billing, p50) < 1s", "out_of_key_order(billing) == 0",
    "time_from_first_send(billing, p50) < 1s",
    "rebalance_pause(billing) < 1s", "rebalance_pause(billing, orders-0) < 1s",
    "rebalance_pause(billing, orders-0, 2) < 1s", "paused_partition_seconds(billing) < 1s",
    "pause_part(billing, join) < 1s", "pause_part(billing, catch_up, orders-0) < 1s",
    "pause_part(billing, notice, orders-0, 2) < 1s", "burrow(billing) == OK", "burrow(billing, orders-0) == STALL",
    // queues
    "sent(store) == 0", "acked(store) == 0", "failed(store) == 0", "indeterminate(store) == 0", "lost(store) == 0",
    "gap(store) < 1s", "delivered(work) == 0", "redelivered(work) == 0", "processed(work) == 0",
    "processed_again(work) == 0", "processed_out_of_order(work) == 0", "failures(work) == 0",
    "deliveries(work, k7) == 21", "in_hand(work) == 0", "unread(work) == 0", "messages(jobs) == 0",
    "dead_lettered(jobs) == 0",
    // partitions
    "leader(orders-0) == 1", "leader_epoch(orders-0) == 0", "isr(orders-0) == [1, 2, 3]", "elr(orders-0) == []",
    "last_known_leader(orders-0) == none", "partition_epoch(orders-0) == 0", "replicas(orders-0) == [1, 2, 3]",
    "adding(orders-0) == []", "removing(orders-0) == []", "high_watermark(orders-0) == 0", "log_start(orders-0) == 0",
    "log_end(orders-0) == 0", "last_stable_offset(orders-0) == 0", "under_replicated(orders-0)",
    "under_replicated() == 0", "not under_min_isr(orders-0)", "under_min_isr() == 0", "offline(orders-0)",
    "offline() == 0", "dead(orders-0) < 1s", "unnoticed(orders) < 1s",
    // replicas
    "log_end(orders-0 on broker 1) == 0", "high_watermark(orders-0 on broker 1) == 0",
    "log_start(orders-0 on broker 1) == 0", "epochs(orders-0 on broker 1) == [[0, 0]]", "values(orders-0) == []",
    "offsets(orders-0) == []", "batches(orders-0) == [[0, 1, 2]]", "segments(orders-0 on broker 2) == [[0, 0]]",
    "size(orders-0) == 0", "dir(orders-0 on broker 1) == 1", "first_dirty(orders-0) == 0",
    "first_dirty(orders-0 on broker 1) == 0", "identical(orders-0)", "differing(orders-0) == []",
    "diverged(orders-0) == 0", "truncations(orders-0 on broker 1) == []", "recovering(orders-0)",
    "believes(broker 1, leader(orders-0)) == 1", "believes(checkout, leader(orders-0)) == 1",
    // mirroring
    "mirror_lag(orders) == 0", "mirror_lag_time() < 1s", "mirrored(orders-0) == 0", "mirror_duplicates() == 0",
    "not_mirrored(orders) == 0", "lag(billing) == 0", "failover_time(billing) < 1s",
    // alerts
    "firing(OfflinePartitions)", "alerts_fired() == 0",
    // brokers and controller
    "elections(orders-0) == 0", "unclean_elections(orders-0) == 0", "isr_shrinks(orders-0) == 0",
    "isr_expands(orders-0) == 0", "controller() == 101", "controller_changes() == 0", "fenced(broker 1)",
    "controller_ready()", "controller_epoch() == 1", "registered(broker 1)", "alive(broker 1)", "alive(billing/1)",
    "alive(controller 101)", "leads(broker 1) == 1", "anomalies(lost-write) == 0", "held(kept) == 1",
    // transactions
    "transaction_state(shop) == Ongoing", "transaction_epoch(shop) == 0", "client_state(shop) == READY",
    "open_transactions(orders-0) == 0", "aborted_reads(billing) == 0", "torn_transactions() == 0",
    "torn_transactions(shop) == 0", "effects(biller, once) == 0", "effects(biller, twice) == 0",
    "effects(biller, missing) == 0", "held_by(orders-0) == shop", "held_for(orders-0) < 1s", "withheld(orders-0) == 0",
    "stable_lag(billing) == 0", "stable_lag(billing, orders-0) == 0", "commit_wait(billing, p99) < 1s",
    // state stores
    "restored_records(biller) == 0", "restoring_tasks(biller) == 0", "restore_time(biller) < 1s",
    "wiped_stores(biller) == 0", "overcounted(biller) == 0", "undercounted(biller) == 0",
    // sides and time
    "max(committed_lag(billing)) == 0", "min(committed_lag(billing)) == 0", "time(leader(orders-0) == 1) < 1s",
    "elapsed(kill, leader(orders-0) == 2) < 1s", "first(acked(checkout)) < 1s", "last(acked(checkout)) < 1s",
    "total(leader(orders-0) == none) < 1s", "longest(leader(orders-0) == none) < 1s", "count(isr(orders-0)) == 3",
    "log_end(orders-0) - log_start(orders-0) == 0", "2 * committed_lag(billing) <= 4", "leader(orders-0) in [1, 2]",
    "committed_lag(billing) between 0 and 5", "leader(orders-0) == 1 at 9s", "committed_lag(billing) == 0 before kill",
    "committed_lag(billing) == 0 after kill", "acked(checkout) == 0 during kill",
    "acked(checkout) == 0 from kept to kill",
    "offline(orders-0) ever", "offline(orders-0) never", "leader(orders-0) == 1 always",
    "leader(orders-0) unchanged after kill"};

// One entry for every verb and parameter that is modelled.
const std::vector<std::string> kEntries = {
    "{ crash: broker 1, for: 1s }",
    "{ power_loss: leader of orders-0, for: 1s }",
    "{ shutdown: broker 2, for: 1s }",
    "{ start: kill, config: { num.io.threads: 1 } }",
    "{ restart: all brokers, down: 1s, config: { num.io.threads: 1 }, one_by_one: true, between: 10s, next.when: "
    "\"under_replicated() == 0\" }",
    "{ freeze: broker 1, for: 1s }",
    "{ thaw: broker 1 }",
    "{ isolate: broker 1, except: clients, for: 1s }",
    "{ cut: broker 1, from: others, direction: in, for: 1s }",
    "{ partition: [[broker 1], [broker 2, controller]], for: 1s }",
    "{ degrade: broker 1, to: broker 2, latency: +50ms, jitter: 1ms, loss: 5%, bandwidth: 10Mbit/s, direction: out, "
    "for: 1s }",
    "{ hold: AlterPartition response, from: broker 1, to: broker 2, count: 1, for: 1s }",
    "{ release: kept }",
    "{ drop: Fetch request, from: broker 1, to: broker 2, count: 1, for: 1s }",
    "{ fail_over: [checkout, billing], offsets: translated }",
    "{ heal: all }",
    "{ undo: kill }",
    "{ slow_disk: broker 1, by: 10x, fsync: +200ms, dir: 1, for: 1s }",
    "{ fill_disk: broker 1, dir: orders-0, for: 1s }",
    "{ fail_disk: broker 1, for: 1s }",
    "{ lose_data: broker 1, partitions: [orders-0], to: 10, marker: clean }",
    "{ lose_data: broker 1, all: true }",
    "{ damage: broker 1, partition: orders-0, cut: 30B }",
    "{ damage: broker 1, partition: orders-0, append: 50B }",
    "{ damage: broker 1, partition: orders-0, flip: 10 }",
    "{ clock: broker 1, by: +5s, for: 1s }",
    "{ clock: broker 1, drift: 100ppm }",
    "{ slow: billing, process: 60ms, for: 1s }",
    "{ sleep: billing/1, for: 1s }",
    "{ rate: checkout, to: 5/s, for: 1s }",
    "{ join: billing, members: 2, process: 1ms, commit: sync, config: { max.poll.records: 1 } }",
    "{ leave: billing/1 }",
    "{ send: checkout, records: 10, topic: orders, partition: 1, wait: false, gets: ok }",
    "{ send: checkout, values: [a, b] }",
    "{ send: checkout, batches: [[[k0, v0], [k1, v1, -5s]], [[k0, null, 5s]]] }",
    "{ resend: checkout, records: [0], gets: ok }",
    "{ flush: checkout, gets: ok }",
    "{ poll: billing/1, timeout: 1s, gets: ok }",
    "{ commit: billing/1, async: true, offsets: { orders-0: 20 }, gets: ok }",
    "{ seek: billing/1, to: 20, gets: ok }",
    "{ seek: billing/1, to: beginning, partitions: [orders-0] }",
    "{ seek: billing/1, to: end }",
    "{ seek: billing/1, to: timestamp -1h }",
    "{ create_topic: later, partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 }, gets: ok }",
    "{ add_partitions: orders, to: 6, gets: ok }",
    "{ alter_config: orders, set: { min.insync.replicas: 1 }, gets: ok }",
    "{ alter_config: broker 2, set: { num.io.threads: 16 }, gets: ok }",
    "{ alter_config: all brokers, set: { log.retention.ms: 1h } }",
    "{ elect: orders-0, type: unclean, gets: ok }",
    "{ reassign: orders-0, to: [2, 3, 1], gets: ok }",
    "{ reassign: orders, cancel: true }",
    "{ reassign: orders, throttle: 1MB/s }",
    "{ delete_topic: bills, gets: ok }",
    "{ acl: topic orders, deny: [write], for: 1s }",
    "{ expire: certificate of broker 1, for: 1s }",
    "{ add_broker: 9, config: { num.io.threads: 4 }, gets: ok }",
    "{ remove_broker: 3, gets: ok }",
    "{ quota: checkout, producer_byte_rate: 50KB/s, gets: ok }",
    "{ quota: user shop, client: default, consumer_byte_rate: none, request_percentage: 0.5 }",
    "{ finalize: 4.3, gets: ok }",
    "{ restart: broker 1, version: 4.3 }",
    "{ start: broker 1, version: 4.2-IV1 }",
    "{ delete_records: [orders-0, orders-1], before: 100, gets: ok }",
    "{ delete_records: orders-0, before: end }",
    "{ reset_offsets: billing, offsets: { orders-0: 20 }, gets: ok }",
    "{ reset_offsets: billing, to: timestamp -1h, topics: orders }",
    "{ delete_group: billing, gets: ok }",
    "{ kill_worker: worker }",
    "{ terminate_worker: worker }",
    "{ remove_members: worker }",
    "{ reject: Produce, error: CORRUPT_MESSAGE, from: worker, client: a, topic: orders, count: 1, for: 1s }",
    "{ pause: billing/1, partitions: [orders-0], gets: ok }",
    "{ resume: billing/1, gets: ok }",
    "{ unsubscribe: billing/1, gets: ok }",
    "{ subscribe: billing/1, to: [orders], gets: ok }",
    "{ fence: shop, gets: ok }",
    "{ abort_transaction: orders-0, offset: 3, gets: ok }",
    "{ send: shop, values: [a], transaction: commit, gets: ok }",
    "{ begin: shop, gets: ok }",
    "{ acknowledge: pool/1, type: release, offsets: { orders-0: 20 }, gets: ok }",
    "{ send_offsets: shop, group: billing/1, offsets: { orders-0: 20 }, gets: ok }",
    "{ commit: shop, gets: ok }",
    "{ abort: shop, gets: ok }",
    "{ wait: \"committed_lag(billing) == 0\", within: 1s }",
    "{ wait: 1s }",
    "{ expect: [\"committed_lag(billing) == 0\"] }",
    "{ note: a line }"};

const std::vector<std::string> kRealLines = {"fetched(mail)",
                                             "refetched(mail)",
                                             "fetched_and_lost(mail)",
                                             "committed_early(mail)",
                                             "unprocessed(mail)",
                                             "committed_transactions(app)",
                                             "aborted_transactions(app)",
                                             "abandoned(app)",
                                             "offset_commits(app)",
                                             "poll_timeouts(app)",
                                             "received(app)",
                                             "resent(app)",
                                             "stored(app)"};

}  // namespace

TEST_CASE("the metrics of real clients are accepted", "[measure][serve]") {
  const auto scenario = testing::load_text("name: real\noutside: { app: { groups: [mail] } }\n").at(0);
  std::vector<Diagnostic> diagnostics;
  for (const std::string& line : kRealLines) compile_condition(line + " == 0", {}, *scenario, diagnostics, false);
  CHECK(render(diagnostics, false) == "");
}

TEST_CASE("every measured name of the contract is accepted", "[measure]") {
  const auto scenario = testing::load_text(kWorld).at(0);
  for (const std::string& line : kLines) {
    INFO(line);
    std::vector<Diagnostic> diagnostics;
    compile_condition(line, {}, *scenario, diagnostics, false);
    CHECK(render(diagnostics, false) == "");
  }
}

TEST_CASE("every name of the table stands in that list", "[measure]") {
  for (const std::string& name : all_names()) {
    const bool listed = std::any_of(kLines.begin(), kLines.end(), [&](const std::string& line) {
      return line.find(name + "(") != std::string::npos;
    });
    INFO(name);
    const auto calls = [&](const std::string& line) { return line.starts_with(name + "("); };
    CHECK((listed || std::any_of(kRealLines.begin(), kRealLines.end(), calls)));
  }
}

TEST_CASE("every verb of the contract is accepted", "[scenario]") {
  for (const std::string& entry : kEntries) {
    INFO(entry);
    std::string text = std::string{kWorld} + "  - " + entry + "\n";
    const std::string_view share = "share: true, ";  // damage is not modelled with share groups
    if (entry.starts_with("{ damage:")) text.erase(text.find(share), share.size());
    if (entry.starts_with("{ fail_over:")) {  // it needs a mirror, and a topic without transactions
      const std::string_view shop = "shop: { topic: orders";
      text.replace(text.find(shop), shop.size(), "shop: { topic: bills");
      text += "mirror: {}\n";
    }
    if (entry.find(": worker") != std::string::npos) text += "outside: { worker: {} }\n";
    const Loaded loaded = load_scenario("x.yaml", text);
    CHECK(render(loaded.diagnostics, false) == "");
  }
  for (const Option& option : option_table()) {
    INFO(option.path);
    const std::string verb{option.key()};
    if (!is_verb(option) || !option.modelled) continue;
    const bool listed = std::any_of(kEntries.begin(), kEntries.end(),
                                    [&](const std::string& entry) { return entry.starts_with("{ " + verb + ":"); });
    CHECK(listed);
  }
}

}  // namespace kafkasim::sim::accepted_names_test
